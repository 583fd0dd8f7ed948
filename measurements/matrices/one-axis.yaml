question: What does the request rate do to a grow-only set?
workload: g-set
node: {program: g-set}
options: {node-count: 4, latency: 40, time-limit: 6}
matrix:
  rate: [5, 15, 40]
repeats: 3
