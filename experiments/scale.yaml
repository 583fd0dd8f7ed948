# Each case increases one parameter. Computing takes no virtual time, so the protocol limits a case, not the machine.
question: How far does the best program for each workload go, and what ends it?
report: {metrics: [throughput, op-latency.p50, msgs-per-op]}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: broadcast
node: {program: broadcast, args: {strategy: epoch}}
options: {node-count: 5, time-limit: 10, rate: 100, latency: 10}

cases:
  - name: broadcast-nodes
    matrix: {node-count: [5, 10, 25, 50, 100]}

  - name: counter-nodes
    workload: g-counter
    node: {program: g-counter, args: {strategy: crdt}}
    matrix: {node-count: [5, 10, 25, 50, 100]}

  - name: kafka-nodes
    workload: kafka
    node: {program: kafka, args: {strategy: lamport}}
    options: {concurrency: 2n}
    matrix: {node-count: [3, 5, 10, 25]}

  - name: kafka-keys
    workload: kafka
    node: {program: kafka, args: {strategy: lamport}}
    options: {concurrency: 2n}
    matrix: {key-count: [1, 4, 16, 64]}

  - name: registers-nodes
    workload: txn-rw-register
    node: txn-rw-register
    options: {consistency-models: read-committed}
    matrix: {node-count: [3, 5, 10, 25]}

  - name: raft-nodes
    workload: lin-kv
    node: &raft {program: lin-kv, args: {strategy: raft}}
    options: {concurrency: 2n}
    matrix: {node-count: [3, 5, 7, 9]}

  - name: raft-rate
    workload: lin-kv
    node: *raft
    options: {concurrency: 20}
    matrix: {rate: [10, 30, 100, 300, 1000]}

  - name: raft-clients
    workload: lin-kv
    node: *raft
    options: {rate: 1000}
    matrix: {concurrency: [10, 20, 50]}

  - name: raft-latency
    workload: lin-kv
    node: *raft
    options: {rate: 10, concurrency: 20}
    # At 500 ms, the outcome hangs on a millisecond, so the last value lies clearly beyond Raft's limit.
    matrix: {latency: [10, 50, 100, 200, 600]}
    expectations:
      - {when: {latency: 600}, verdict: invalid}

  - name: transactions-nodes
    workload: txn-list-append
    node: &transactions txn-list-append
    options: {rate: 10}
    matrix: {node-count: [3, 5, 10, 25]}

  - name: transactions-rate
    workload: txn-list-append
    node: *transactions
    options: {concurrency: 20}
    matrix: {rate: [10, 30, 100, 300]}

  - name: transactions-clients
    workload: txn-list-append
    node: *transactions
    options: {rate: 300}
    matrix: {concurrency: [5, 10, 20, 50]}

  - name: transactions-latency
    workload: txn-list-append
    node: *transactions
    options: {rate: 10, concurrency: 20}
    matrix: {latency: [10, 50, 100, 200, 600]}
    expectations:
      - {when: {latency: 600}, verdict: invalid}
