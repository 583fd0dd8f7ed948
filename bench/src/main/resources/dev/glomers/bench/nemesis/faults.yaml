# The manual's description of each Fault. FaultsPageIT generates docs/faults.md from this file.

partition:
  summary: The network splits into parts that cannot reach each other.
  text:
    - >-
      A partition stands for a failed switch, a broken link between two data centers, or a wrong firewall rule. All
      nodes keep running and keep serving their clients, so both sides may believe that they are in charge. Partitions
      expose split brain, stale reads and writes that are lost in a failover.
    - >-
      Messages and UDP datagrams across the partition are dropped without notice. TCP connections stay open but stall,
      and their data is [retransmitted](tcp.md#retransmissions-and-timeouts) some time after the partition ends.
  scenario: |
    1000 start-partition n0 | n1,n2
    4000 stop-partition

partition-one-way:
  summary: Messages between two parts of the network pass in only one direction.
  text:
    - >-
      An asymmetric partition exposes protocols that take an incoming message as proof that their own messages arrive.
      For example, a leader that cannot hear its followers may keep sending heartbeats, and so prevent the election of a
      leader that could make progress.
    - >-
      TCP soon stalls in both directions, because the acknowledgements are lost.
  scenario: |
    1000 start-partition-one-way n1 -> n0 and n2 -> n0
    4000 stop-partition-one-way

duplicate:
  summary: Some messages arrive twice.
  text:
    - >-
      Duplication exposes handlers that are not idempotent, such as a candidate that counts one vote twice. Each message
      from or to a target is duplicated with a probability of 10, 20 or 50 %. UDP datagrams also arrive twice, but TCP
      discards the copy.
  scenario: |
    1000 start-duplicate n0 [:one {:percent 50}]
    4000 stop-duplicate

loss:
  summary: Some messages are lost.
  text:
    - >-
      Unlike a partition, loss lets later messages through, so it exposes missing retries and receivers that do not
      notice a gap. Each message from or to a target is lost with a probability of 10, 20 or 50 %. TCP retransmits the
      segment, so the application sees a delay but no gap.
  scenario: |
    1000 start-loss n0 [:one {:percent 20}]
    4000 stop-loss

slow:
  summary: Messages take up to about a second longer.
  text:
    - >-
      A slow network exposes timeouts that are too short, and code that mistakes a late response for the response to a
      newer request. Each message from or to a target gets an extra delay with a mean of 50, 200 or 1000 ms.
    - >-
      TCP data stays in order. As on Maelstrom, a Maelstrom node or a Java protocol that is waiting for a slow message
      receives no other message before that one, unless the test has the option `overtaking`.
  scenario: |
    1000 start-slow n0 [:one {:mean-ms 200, :jitter-ms 40, :distribution :normal}]
    4000 stop-slow

reset:
  summary: TCP connections between nodes are aborted.
  text:
    - >-
      A reset stands for a firewall, a NAT device or a proxy that drops its connections. It exposes bugs in the code
      that reconnects, and code that assumes that the peer has received everything that was written to a socket.
    - >-
      Both ends of each TCP connection between a target and another node get `ECONNRESET`, and data in flight is lost.
      The nodes can reconnect at once. Nodes without TCP connections are not affected.
    - >-
      In hunts, a third of the resets reach only the target. Its data in flight still arrives, perhaps after that of its
      next connection. The peer keeps a **half-open connection** until it sends something, so a peer that only reads,
      without a timeout or keepalive, waits forever.
  scenario: |
    1000 start-reset n0
    1000 stop-reset

pause:
  summary: Nodes freeze, and later continue with their memory intact.
  text:
    - >-
      A pause stands for a long garbage collection, for swapping, or for the migration of a virtual machine. It exposes
      leaders and lock holders that keep acting after their lease has expired.
    - >-
      All processes and threads of the node stop, but its clocks keep running. Connections stay open. Incoming data
      waits, and timers that become due fire after the pause.
  scenario: |
    1000 pause n0
    4000 resume n0

kill:
  summary: The processes of nodes crash, and are started again later.
  text:
    - >-
      A kill stands for a crash of the program, for the out-of-memory killer, or for `kill -9`. It exposes state that
      the node acknowledges but keeps only in memory, and bugs in recovery. The node's connections are
      [closed](tcp.md#closed-sockets-and-killed-nodes), and it later starts again with the same command and files.
    - >-
      The machine survives a kill. Everything that a process has passed to `write` therefore stays in its files, **even
      without `fsync`**. To find a missing `fsync`, use [`power-failure`](#power-failure). Only the `Storage` of a Java
      protocol loses unsynced changes in a kill: it keeps a random prefix of them.
    - >-
      In virtual time, the nemesis aims most kills between two calls that change files. That exposes a store that
      truncates its file and writes it again, or that updates two files one after the other. In hunts, a kill can
      also **tear a `write`** at a boundary of 4096 bytes, as in Linux. It is not aimed between stores through a mapping.
    - >-
      Messages to a Maelstrom node are lost while it is down, unless the option `nemesis-backlog` keeps some. After the
      restart, it gets `init` again, but no other setup request, such as `topology`.
  scenario: |
    1000 kill n0
    4000 start n0

power-failure:
  summary: The machines of nodes lose power, and with it changes that were not synced.
  text:
    - >-
      A power failure ends the node as [`kill`](#kill) does, and also discards the page cache. It exposes writes that
      are acknowledged before they are durable: such changes may be [lost, torn or reordered](disk.md). The nemesis aims
      most power failures into a sync.
    - >-
      Nothing closes the node's TCP connections, so its peers see them hang until the restarted machine resets them. For
      a Java protocol, the fault is a kill.
  scenario: |
    1000 start-power-failure n0
    4000 stop-power-failure

disk-full:
  summary: The files of nodes cannot grow.
  text:
    - >-
      A full disk exposes code that ignores the result of a write, and acknowledges data that it could not store. A call
      that needs a new block [fails with `ENOSPC`](disk.md#a-full-disk). A server that exits on this error counts as
      crashed. Java protocols are not affected.
  scenario: |
    1000 start-disk-full n0
    4000 stop-disk-full

clock-jump:
  summary: The wall clock of nodes is set back or ahead, by seconds to weeks.
  text:
    - >-
      A clock jump exposes leases, expiry times, ids and last-write-wins timestamps that depend on the wall clock. The
      nemesis sets it back or ahead by 2 s to 35 days, and the end of the fault sets it right again. The clock can be
      set while a node is down, and stays wrong across a restart, so **combine this fault with [`kill`](#kill)**.
    - >-
      As in Linux, the monotonic clock and timeouts with a duration are not affected. A wait until a time of the wall
      clock, as in `sem_timedwait`, ends earlier or later, and files keep their times. Java protocols have no wall
      clock. For clocks that run at slightly different rates, use the option `clock-drift`.
  scenario: |
    1000 start-clock-jump n0 {:offset-ms -60000}
    4000 stop-clock-jump

disk-error:
  summary: Writes or syncs fail with an I/O error.
  text:
    - >-
      An I/O error exposes code that ignores the result of a write or a sync, or that retries a failed sync. While the
      fault lasts, 10, 50 or 100 % of either the writes or the syncs [fail with `EIO`](disk.md#io-errors). **Only a
      later power failure reveals the loss**, so combine this fault with [`power-failure`](#power-failure).
    - >-
      To exit is a correct reaction to an I/O error. It does not count as a crash, and the end of the fault starts the
      node again. Java protocols are not affected.
  scenario: |
    1000 start-disk-error n0 {:sync-percent 100}
    4000 stop-disk-error

disk-slow:
  summary: Syncs take up to three seconds longer.
  text:
    - >-
      A slow disk exposes leaders that miss their heartbeats or outlive their leases while they wait for a sync. Each
      sync takes 50, 500 or 3000 ms longer, while the other threads continue. Java protocols are not affected. For a
      disk that is slow during the whole test, use the option `sync-delay`.
  scenario: |
    1000 start-disk-slow n0 {:delay-ms 500}
    4000 stop-disk-slow

bit-flip:
  summary: A node is stopped, and one bit in one of its files is flipped.
  text:
    - >-
      A flipped bit exposes data without checksums, and nodes that pass damaged data on to healthy ones. The nemesis
      kills one node, damages a random file in its storage, and later starts the node again. Java protocols are not
      affected.
    - >-
      No system survives the corruption of all copies. The nemesis therefore corrupts **only a minority** of the nodes
      of each service, unless the option `corrupt-nodes` is `all`. To refuse to run is a correct reaction, so from then on
      an exit of that node is only a warning.
  scenario: |
    1000 start-bit-flip n0 {:file "wal/0001", :offset 20}
    4000 stop-bit-flip

truncation:
  summary: A node is stopped, and one of its files loses its tail.
  text:
    - >-
      A truncation exposes replicas that take a short log for one that was torn by a crash, and so forget entries that
      they have acknowledged. A random file loses between 1 and 4096 bytes of its data, even if they were synced. In all
      other respects, the fault is like [`bit-flip`](#bit-flip).
  scenario: |
    1000 start-truncation n0
    4000 stop-truncation

membership:
  summary: Nodes leave the cluster, and join it again.
  text:
    - >-
      A membership change exposes reconfigurations in which the old and the new members can form two disjoint
      majorities. The nemesis stops no node. It sends the requests [`remove_member` and
      `add_member`](node-protocol.md#membership-changes) to a random member, so a Maelstrom node, a Java protocol or an
      adapter must implement them. With four or more nodes, the last node starts outside the cluster and joins later.
  scenario: |
    1000 leave n0
    4000 join n0

rolling-restart:
  summary: Nodes are stopped gracefully and started again, one after the other.
  text:
    - >-
      A rolling restart stands for a deployment. It exposes code that runs only at shutdown, such as a handler of
      `SIGTERM` that drops the jobs in flight. [`experiments/systems/jobs`](../../experiments/systems/jobs/jobs.yaml)
      has a worker with such a bug.
    - >-
      Each target in turn is [stopped as by `docker stop`](services.md#start-and-stop), and started again with its
      files. **An exit during the stop is no crash**, but the test warns if a node outlasts its grace period. The
      nemesis waits until the node is ready before it goes on, and no other fault begins or ends meanwhile. Clients keep
      sending requests.
    - >-
      Processes have this fault only in virtual time. A Java protocol is simply killed and started again.
  scenario: |
    1000 start-rolling-restart n0,n1
    4000 stop-rolling-restart
