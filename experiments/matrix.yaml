# Three designs of broadcast side by side, and then node counts × latencies × nemeses with the best example node for three workloads.
# Three values show the shape of a curve, and repeats tell an effect from noise. Maelstrom can run every cell, too.
question: Gossip, a tree or epochs? And what do node count, latency and partitions cost?

# The rate and the clients are totals, so more nodes bring no more load, and slow responses leave enough clients for the rate.
options: {rate: 25, concurrency: 30, time-limit: 15, nemesis-interval: 3}
matrix:
  node-count: [3, 5, 7]
  latency: [10, 50, 100]
  nemesis: [none, partition]
repeats: 3

cases:
  # Delta gossip against a tree and epochs, up to the 25 nodes and at the latency of the challenges 3d and 3e.
  - name: designs
    workload: broadcast
    node: broadcast
    options: {rate: 50, concurrency: 25}
    matrix:
      strategy: [gossip, tree, epoch]
      node-count: [5, 15, 25]
      latency: [100]
    # On Maelstrom, each node is a JVM, so this case has few settings.
    exclude:
      - {node-count: [5, 15], nemesis: partition}
    repeats: 5
    expectations: {lost-count: "= 0"}

  # Maelstrom gives each key of lin-kv two clients per node. So 3, 5 and 7 nodes have 5, 3 and 2 keys at a time, and
  # 7 nodes use 28 of the clients.
  - name: lin-kv
    workload: lin-kv
    # Clients wait for 1 s, and a write takes 0.6 s at the highest latency. That leaves little time to wait for an election.
    node: {program: lin-kv, args: {strategy: raft, leader-timeout: 250ms}}

  - name: broadcast
    workload: broadcast
    node: {program: broadcast, args: {strategy: epoch}}
    expectations: {lost-count: "= 0"}

  - name: g-counter
    workload: g-counter
    node: {program: g-counter, args: {strategy: crdt}}
