question: Which broadcast survives kills and pauses, and at what cost?
workload: broadcast
node: {program: broadcast}
options: {node-count: 4, latency: 30, rate: 10, time-limit: 6, nemesis-interval: 2}
matrix:
  args.strategy: [star, flood, epoch]
  nemesis: [none, kill, pause]
repeats: 4
