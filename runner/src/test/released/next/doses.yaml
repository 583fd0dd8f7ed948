question: What does a bridge cost gossip?
report: {metrics: [stable-latency.p95, served-fraction], by: nemesis}
workload: broadcast
node: broadcast
options: {node-count: 5, time-limit: 4, rate: 20, nemesis-interval: 1, nemesis-timing: regular, partition-shape: bridge}
matrix: {nemesis: [none, partition]}
repeats: 3
