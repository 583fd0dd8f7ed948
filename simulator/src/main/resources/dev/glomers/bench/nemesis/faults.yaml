# The description of each Fault, for `glomers help` and the overview in docs/faults.md. Links are relative to docs/.

partition:
  summary: The network splits into parts that cannot reach each other.
  text:
    - >-
      A partition stands for a failed switch, a broken link between two data centers, or a wrong firewall rule. All
      nodes keep running and keep serving their clients, so both sides may believe that they are in charge. Partitions
      expose split brain, stale reads and writes that are lost in a failover.
    - >-
      Messages and UDP datagrams that would cross the partition are dropped silently. TCP connections stay open but
      stall. TCP [retransmits](machine.md#retransmissions-and-timeouts) their data some time after the partition ends.
    - >-
      The nemesis chooses among several [shapes](faults.md#shapes-of-partitions). If the network splits into two sides,
      a report names the nodes of the smaller side.
  scenario: |
    1000 start-partition n0 | n1,n2
    4000 stop-partition

partition-one-way:
  summary: Messages between two parts of the network pass in only one direction.
  text:
    - >-
      A one-way partition exposes protocols that assume that a link works in both directions. For example, a leader that
      cannot hear its followers may keep sending heartbeats. The followers then never elect a leader that could make
      progress.
    - >-
      A TCP connection soon stalls in both directions, because its acknowledgements are lost.
  scenario: |
    1000 start-partition-one-way n1 -> n0 and n2 -> n0
    4000 stop-partition-one-way

duplicate:
  summary: Some messages arrive twice.
  text:
    - >-
      Duplicates expose handlers that are not idempotent, such as a candidate that counts one vote twice. UDP datagrams
      also arrive twice, but TCP discards the copy.
    - >-
      Each message from or to an affected node is duplicated with a probability of 10, 20 or 50 %. In a scenario,
      `:percent` sets the probability.
  scenario: |
    1000 start-duplicate n0 [:one {:percent 50}]
    4000 stop-duplicate

loss:
  summary: Some messages are lost.
  text:
    - >-
      Unlike a partition, loss lets later messages through. It exposes senders that do not retry, and receivers that do
      not notice a gap. TCP retransmits a lost segment, so an application that uses TCP sees only a delay.
    - >-
      Each message from or to an affected node is lost with a probability of 10, 20 or 50 %. In a scenario, `:percent`
      sets the probability.
  scenario: |
    1000 start-loss n0 [:one {:percent 20}]
    4000 stop-loss

slow:
  summary: Messages take up to about a second longer.
  text:
    - >-
      A slow network exposes timeouts that are too short, and code that mistakes a late response for the response to a
      newer request. Each message from or to an affected node gets an extra delay with a mean of 50, 200 or 1000 ms.
    - >-
      TCP data stays in order. As on Maelstrom, a Maelstrom node or a Java protocol that is waiting for a slow message
      receives nothing else meanwhile. Set the option `overtaking` to let faster messages arrive first.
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
      The fault aborts each TCP connection between an affected node and another node. Both ends get `ECONNRESET`, and
      data in flight is lost. The nodes can reconnect at once. A node without TCP connections notices nothing.
    - >-
      With `:one-sided true` in a scenario, only the affected node sees the reset. Hunts do this in a third of their
      resets. What the node has already sent still arrives, perhaps after data from its next connection. The peer keeps
      a half-open connection until it sends something. So a peer that only reads, without a timeout or keepalive, waits
      forever.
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
      A kill stands for a crash of the program, for the out-of-memory killer, or for `kill -9`. It exposes bugs in
      recovery, and state that a node acknowledges but keeps only in memory. The connections of the node are
      [closed](machine.md#closed-sockets-and-killed-nodes). Later, the node starts again with the same command and
      files.
    - >-
      The machine survives a kill, so everything that a process has written stays in its files, even without `fsync`. To
      find a missing `fsync`, use `power-failure`. A Java protocol is different: after a kill, its `Storage` has only a
      random prefix of the unsynced changes.
    - >-
      In virtual time, the nemesis aims most kills between two system calls that change files. That exposes a store that
      truncates its file and writes it again, or that updates two files one after the other. In a hunt, a kill can also
      cut a `write` short at a boundary of 4096 bytes, as in Linux. The nemesis cannot aim between two writes to a
      memory-mapped file. On Maelstrom, a kill is always immediate, and has no parameters.
    - >-
      Messages to a Maelstrom node are lost while the node is down. Set the option `nemesis-backlog` to keep some. After
      the restart, the node gets `init` again, but no other setup request, such as `topology`.
    - >-
      A new node has nothing to lose. So by default, kills begin after one `nemesis-interval`, or after a quarter of the
      time limit if that is sooner. A random kill counts as tested only if the node served a request before the kill and
      another after a restart. For a node without clients, such as the database of an application, any successful
      request counts. Episodes, storms, scenarios and the check `serial` aim their kills, so all of those count.
    - >-
      In a scenario, a kill is immediate by default. `kill n0,n1 {:before-change 2}` kills both nodes when one of them
      is about to make its second change to a file. A change is a system call that writes, truncates, creates, links,
      renames or deletes a file. Writes to `*.pid` and `*.lock` do not count. If the change does not come, the kill
      happens after one second, or after `:wait-ms N`.
    - >-
      With `:skip-writes true`, counting begins at the first change that is not a write, such as the start of a
      compaction. With `:restart true`, the nodes are first killed and started again, so that counting begins with their
      recovery.
    - >-
      With `:torn true`, a kill at a write of several pages lets the first half of the pages reach the file. Add `:seed
      N` for a random number of pages. Without `:torn`, no page of that write reaches the file.
    - >-
      With `:spare "n1,n2"`, the fault leaves these nodes unharmed, although they are among its targets. A hunt writes
      this parameter to [get past a bug](hunt.md#get-past-the-first-bug) that it has already found.
  scenario: |
    1000 kill n0
    4000 start n0

power-failure:
  summary: The machines of nodes lose power, and with it changes that were not synced.
  text:
    - >-
      A power failure ends the node as `kill` does, and also discards the page cache. Unsynced changes may be [lost,
      torn or reordered](machine.md#the-disk), which exposes writes that are acknowledged before they are durable. The
      nemesis times most power failures to happen during a sync.
    - >-
      Nothing closes the TCP connections of the node. They hang until the restarted machine resets them. For a Java
      protocol, this fault is the same as a kill.
    - >-
      In a scenario, the power fails at once by default. With `:during-sync 2`, all named nodes lose power shortly
      before the end of the second sync that any of them begins. If that sync does not come, the power fails after one
      second, or after `:wait-ms N`.
    - >-
      By default, a scenario loses all unsynced changes. With `:seed N`, a random selection survives, and a few seeds
      tear a write. With `:torn true`, unsynced writes survive in part, as far as the file system allows. `:keep
      "CURRENT,*.log"` names files that lose nothing, and `:lose` names files that lose all their unsynced data.
    - >-
      With `:spare "n1,n2"`, the fault leaves these nodes unharmed, although they are among its targets. A hunt writes
      this parameter to [get past a bug](hunt.md#get-past-the-first-bug) that it has already found.
  scenario: |
    1000 start-power-failure n0
    4000 stop-power-failure

disk-full:
  summary: The files of nodes cannot grow.
  text:
    - >-
      A full disk exposes code that ignores the result of a write, and acknowledges data that it could not store. A
      system call that needs a new block [fails with `ENOSPC`](machine.md#a-full-disk). A server that exits on this
      error counts as crashed. The fault does not affect Java protocols.
    - >-
      With `:spare "n1,n2"`, the fault leaves these nodes unharmed, although they are among its targets. A hunt writes
      this parameter to [get past a bug](hunt.md#get-past-the-first-bug) that it has already found.
  scenario: |
    1000 start-disk-full n0
    4000 stop-disk-full

clock-jump:
  summary: The wall clock of nodes is set back or ahead, by seconds to weeks.
  text:
    - >-
      A clock jump exposes leases, expiry times, ids and last-write-wins timestamps that depend on the wall clock. The
      nemesis sets the clock back or ahead by 2 s to 35 days, and corrects it when the fault ends. Combine this fault
      with `kill`: the clock can jump while a node is down, and stays wrong across a restart.
    - >-
      As in Linux, the jump does not affect the monotonic clock, timeouts with a duration, or the times of existing
      files. A wait until a time of the wall clock, as in `sem_timedwait`, ends earlier or later. Java protocols have no
      wall clock. For clocks that run at slightly different rates, use the option `clock-drift`.
    - >-
      In a scenario, `:offset-ms N` sets the clock ahead of the true time, and a negative N sets it back. The default is
      one hour ahead, and the limit is a year.
    - >-
      With `:spare "n1,n2"`, the fault leaves these nodes unharmed, although they are among its targets. A hunt writes
      this parameter to [get past a bug](hunt.md#get-past-the-first-bug) that it has already found.
  scenario: |
    1000 start-clock-jump n0 {:offset-ms -60000}
    4000 stop-clock-jump

disk-error:
  summary: Writes or syncs fail with an I/O error.
  text:
    - >-
      An I/O error exposes code that ignores the result of a write or a sync, or that retries a failed sync. While the
      fault lasts, 10, 50 or 100 % of either the writes or the syncs [fail with `EIO`](machine.md#io-errors). Combine
      this fault with `power-failure`, because only a later power failure reveals that data was lost.
    - >-
      A correct server may exit after an I/O error, so this exit does not count as a crash. The node starts again when
      the fault ends. The fault does not affect Java protocols.
    - >-
      In a scenario, all writes and syncs fail by default. With `:write-percent N` or `:sync-percent N`, only that share
      of the writes or syncs fails. With `:skip-log true`, the most often synced file still syncs successfully. That
      file is usually the log, so the errors hit a checkpoint instead.
    - >-
      With `:spare "n1,n2"`, the fault leaves these nodes unharmed, although they are among its targets. A hunt writes
      this parameter to [get past a bug](hunt.md#get-past-the-first-bug) that it has already found.
  scenario: |
    1000 start-disk-error n0 {:sync-percent 100}
    4000 stop-disk-error

disk-slow:
  summary: Syncs take up to three seconds longer.
  text:
    - >-
      A slow disk exposes leaders that miss their heartbeats or outlive their leases while they wait for a sync. Each
      sync takes 50, 500 or 3000 ms longer, and other threads continue meanwhile. The fault does not affect Java
      protocols.
    - >-
      In a scenario, `:delay-ms N` sets the extra time, which is 500 ms by default. For a disk that is slow during the
      whole test, use the option `sync-delay`.
  scenario: |
    1000 start-disk-slow n0 {:delay-ms 500}
    4000 stop-disk-slow

bit-flip:
  summary: A node is stopped, and one bit in one of its files is flipped.
  text:
    - >-
      A flipped bit exposes data without checksums, and nodes that pass damaged data on to healthy ones. The nemesis
      kills one node, damages a random file in its storage, and later starts the node again. The fault does not affect
      Java protocols.
    - >-
      No system survives the corruption of all copies, so the nemesis damages only a minority of the nodes of each
      service. Set `corrupt-nodes: all` to lift this limit. A correct server may refuse to run with a damaged file, so
      an exit of the damaged node causes only a warning.
    - >-
      In a scenario, `:file "PATH"` names a file in the storage directory, and `:offset N` names the byte. Both are
      random by default. The seed of the test decides these choices, and `:seed N` overrides that seed.
  scenario: |
    1000 start-bit-flip n0 {:file "wal/0001", :offset 20}
    4000 stop-bit-flip

truncation:
  summary: A node is stopped, and one of its files loses its tail.
  text:
    - >-
      A truncation exposes replicas that mistake a short log for one that a crash has torn, and so forget entries that
      they have acknowledged. A random file loses its last 1 to 4096 bytes of data, even if they were synced. In all
      other respects, the fault is like `bit-flip`.
    - >-
      In a scenario, `:offset N` is the number of bytes that the file keeps. `:file` and `:seed` work as for `bit-flip`.
  scenario: |
    1000 start-truncation n0
    4000 stop-truncation

membership:
  summary: Nodes leave the cluster, and join it again.
  text:
    - >-
      A membership change exposes reconfigurations in which the old and the new members can form two disjoint
      majorities.
    - >-
      The nemesis stops no node. It sends the requests [`remove_member` and
      `add_member`](node-protocol.md#membership-changes) to a random member, so your Maelstrom node, Java protocol or
      adapter must implement them. With four or more nodes, the last node starts outside the cluster and joins later.
  scenario: |
    1000 leave n0
    4000 join n0

rolling-restart:
  summary: Nodes are stopped gracefully and started again, one after the other.
  text:
    - >-
      A rolling restart stands for a deployment. It exposes bugs in code that runs only at shutdown, such as a handler
      of `SIGTERM` that drops the jobs in flight. [`experiments/hunts/systems/jobs`](../experiments/hunts/systems/jobs/jobs.yaml)
      has a worker with such a bug.
    - >-
      The nemesis [stops a node as `docker stop` does](experiment-file.md#start-and-stop), starts it again with its
      files, and waits until it is ready. Then it goes on to the next node. Clients keep sending requests, but no other
      fault begins or ends meanwhile. An exit during the stop does not count as a crash. The test warns if a node does
      not exit within its grace period.
    - >-
      Processes have this fault only in virtual time. A Java protocol is simply killed and started again.
  scenario: |
    1000 start-rolling-restart n0,n1
    4000 stop-rolling-restart
