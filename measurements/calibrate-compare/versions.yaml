# The input of calibrate-compare. Each case lists a base, a harmless change, and a change that costs about 10 % more
# messages without faults. The queue has only the harmless one, which sends Raft's elections down other paths.
question: How do versions of five nodes differ, over many seeds?
options: {rate: 25, time-limit: 10, latency: 20, nemesis-interval: 3}
matrix:
  node-count: [3, 5]
  nemesis: [none, partition]
repeats: 25
cases:
  - name: g-counter
    workload: g-counter
    node: g-counter
    matrix: {max-latency: [1100ms, 1099ms, 950ms]}
  - name: g-set
    workload: g-set
    node: g-set
    matrix: {max-latency: [600ms, 599ms, 525ms]}
  - name: txn-rw-register
    workload: txn-rw-register
    node: txn-rw-register
    options: {consistency-models: read-committed}
    matrix: {max-latency: [500ms, 499ms, 445ms]}
  - name: or-set
    workload: or-set
    node: or-set
    matrix: {gossip-interval: [250ms, 251ms, 223ms]}
  - name: queue
    workload: queue
    node: queue
    matrix: {election-timeout: [800ms, 799ms]}
