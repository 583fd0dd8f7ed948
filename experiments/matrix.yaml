# Node counts × latencies × nemeses, with the best example node for three workloads. Maelstrom can run every cell, too.
# Three values show the shape of a curve, and three seeds for each combination tell an effect from noise. That makes 162 cells.
question: What do node count, latency and partitions do to the cost and the speed of our programs?

# The rate and the clients are totals, so more nodes bring no more load, and slow responses leave enough clients for the rate.
options: {rate: 25, concurrency: 30, time-limit: 15, nemesis-interval: 3}
matrix:
  node-count: [3, 5, 7]
  latency: [10, 50, 100]
  nemesis: [none, partition]
repeats: 3

cases:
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
