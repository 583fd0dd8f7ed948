question: Should a key-value store replicate its values, or keep them in lin-kv?
workload: lin-kv
node: {program: lin-kv}
options: {node-count: 3, concurrency: 2n, rate: 12, time-limit: 8, nemesis-interval: 2}
matrix:
  args.strategy: [raft, proxy]
  latency: [5, 40]
  nemesis: [none, partition]
repeats: 3
