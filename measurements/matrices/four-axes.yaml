question: Which conditions matter for a broadcast by gossip?
workload: broadcast
node: {program: broadcast, args: {strategy: gossip}}
options: {rate: 10, time-limit: 5, nemesis-interval: 2}
matrix:
  node-count: [3, 6]
  latency: [20, 80]
  topology: [line, total]
  nemesis: [none, partition]
repeats: 2
