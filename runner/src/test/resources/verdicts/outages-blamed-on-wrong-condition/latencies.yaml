question: Do node count and latency change how long partitions stop Raft?
workload: lin-kv
node: {program: lin-kv, args: {strategy: raft}}
options: {rate: 10, time-limit: 15, nemesis: partition, nemesis-interval: 3, concurrency: 2n}
matrix:
  node-count: [3, 7]
  latency: [10, 50]
repeats: 3
