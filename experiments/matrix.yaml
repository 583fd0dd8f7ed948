# Broadcast under each nemesis, the curves of latency and node count, the designs of broadcast side by side, and then each
# family of challenges under each fault. Repeats tell an effect from noise. Maelstrom can run every test, too.
question: What do node count, latency and each fault cost? Gossip, relays, a tree or epochs?

# The rate and the clients are totals, so more nodes bring no more load, and slow responses leave enough clients for the rate.
# With the regular timing, each test spends half of its time under its fault, whatever its seed.
options: {rate: 25, concurrency: 30, time-limit: 8, nemesis-interval: 2, nemesis-timing: regular}
matrix:
  node-count: [3, 7]
  latency: [10, 100]
  nemesis: [none, partition]
repeats: 3

cases:
  # The three axes, crossed. Gossip survives a kill only if it stores its values.
  - name: broadcast
    workload: broadcast
    node: {program: broadcast, args: {strategy: gossip, keep-in: storage}}
    matrix:
      node-count: [3, 5, 7]
      nemesis: &each-nemesis [none, partition, partition-one-way, loss, duplicate, slow, pause, kill]
    expectations: {lost-count: "= 0"}
    report: {metrics: [stable-latency.p95, op-latency.p95, served-fraction], by: nemesis}

  # The curve of the latency. Maelstrom gives each key of lin-kv two clients per node, so 3 and 5 nodes have 5 and 3 keys at a time.
  - name: lin-kv
    workload: lin-kv
    # Clients wait for 1 s, and a write takes 0.6 s at the highest latency. That leaves little time to wait for an election.
    node: {program: lin-kv, args: {strategy: raft, leader-timeout: 250ms}}
    matrix: {node-count: [3, 5], latency: [10, 40, 70, 100], nemesis: [none]}
    report: {metrics: [op-latency.p50], by: latency}

  # The curve of the node count.
  - name: g-counter
    workload: g-counter
    node: {program: g-counter, args: {strategy: crdt}}
    matrix: {node-count: [3, 5, 7, 9], nemesis: [none]}
    report: {metrics: [msgs-per-op], by: node-count}

  # Delta gossip, without and with relays, against a tree and epochs, up to the 25 nodes and at the latency of the challenges 3d and 3e.
  - name: designs
    workload: broadcast
    node: broadcast
    options: {rate: 50, concurrency: 25, time-limit: 4}
    matrix:
      strategy: [gossip, relay, tree, epoch]
      node-count: [5, 25]
      latency: [100]
    repeats: 5
    expectations: {lost-count: "= 0"}
    report: {metrics: [msgs-per-op, stable-latency.p95], by: strategy}

  # Relays can only help if the partition leaves a path.
  - name: shapes
    workload: broadcast
    node: broadcast
    options: {rate: 50, concurrency: 25}
    matrix:
      strategy: [gossip, relay]
      node-count: [5]
      latency: [100]
      nemesis: [partition]
      partition-shape: [halves, bridge]
    expectations: {lost-count: "= 0"}
    report: {metrics: [stable-latency.p95], by: strategy}

  # Maelstrom's own random partitions, which are all the faults that it has without our patch.
  - name: random-partitions
    workload: broadcast
    node: {program: broadcast, args: {strategy: gossip}}
    options: {nemesis-timing: clock}
    matrix: {node-count: [5], latency: [100], nemesis: [partition]}
    expectations: {lost-count: "= 0"}

  # Six designs that survive all seven faults. All but the first exchange messages, so the network's faults reach them.
  - &faults
    name: faults-ids
    workload: unique-ids
    node: unique-ids
    # There are enough clients to go on while some wait 5 s for a node that was killed.
    options: {rate: 15, time-limit: 6, nemesis-interval: 1}
    matrix:
      node-count: [3]
      latency: [10]
      nemesis: *each-nemesis
    repeats: 2

  - <<: *faults
    name: faults-broadcast
    workload: broadcast
    node: {program: broadcast, args: {strategy: gossip, keep-in: storage}}
    expectations: {lost-count: "= 0"}

  - <<: *faults
    name: faults-counter
    workload: g-counter
    node: {program: g-counter, args: {strategy: totals}}

  - <<: *faults
    name: faults-kafka
    workload: kafka
    node: {program: kafka, args: {strategy: owner, keep-in: storage}}

  - <<: *faults
    name: faults-transactions
    workload: txn-list-append
    node: txn-list-append

  - <<: *faults
    name: faults-lin-kv
    workload: lin-kv
    # Raft must elect a leader and serve each kind of request between two faults.
    node: {program: lin-kv, args: {strategy: raft, election-timeout: 300ms, heartbeat-interval: 100ms, leader-timeout: 250ms}}
    # With few keys, each gets enough ops for a cas to succeed.
    options: {rate: 40, concurrency: 18, time-limit: 12, nemesis-interval: 3}

  # Under each fault, at least one of these two designs must fail. That shows that the fault works, and that the checkers notice.
  # The nodes pass a lease on a counter around, and a node that has waited too long takes it.
  - <<: *faults
    name: faults-naive-ids
    node: {program: unique-ids, args: {strategy: lease}}
    options: {rate: 60, time-limit: 6, nemesis-interval: 1}
    expectations:
      - {when: {nemesis: [partition, partition-one-way, loss, slow, pause, kill]}, verdict: invalid, failure: duplicate-id}

  # Each node sends each add to the others once, and they count every message that arrives.
  - <<: *faults
    name: faults-naive-counter
    workload: g-counter
    node: {program: g-counter, args: {strategy: naive}}
    options: {rate: 60, concurrency: 15, time-limit: 6, nemesis-interval: 1}
    expectations:
      - {when: {nemesis: [partition, partition-one-way, loss, duplicate, kill]}, verdict: invalid, failure: wrong-sum}
