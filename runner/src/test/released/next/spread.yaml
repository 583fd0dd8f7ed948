question: How much sooner does a flood reach all nodes than gossip?
report: {metrics: [propagation-time.p50, msgs-per-op], by: strategy}
workload: broadcast
node: {program: broadcast}
options: {node-count: 5, time-limit: 2, rate: 20, latency: 10}
matrix: {strategy: [flood, gossip]}
