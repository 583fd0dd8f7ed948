question: How many messages does a broadcast need?
workload: broadcast
node: broadcast
options: {time-limit: 5, rate: 20, latency: 10}
matrix: {node-count: [3, 5, 9]}
