question: Does the set survive partitions and kills?
workload: g-set
node: g-set
race-tests: false
options: {time-limit: 4, rate: 20, nemesis: partition, nemesis-interval: 1}
matrix: {node-count: [3, 5]}
repeats: 2
