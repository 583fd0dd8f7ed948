question: What do more nodes and partitions cost a counter and a queue?
options: {latency: 25, rate: 12, time-limit: 6, nemesis-interval: 2}
matrix:
  node-count: [3, 6]
  nemesis: [none, partition]
cases:
  - name: counter
    workload: pn-counter
    node: {program: pn-counter}
  - name: queue
    workload: queue
    node: {program: queue}
