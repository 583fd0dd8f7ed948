# The Gossip Glomers challenges of https://fly.io/dist-sys, with the options and limits that fly.io gives them.
# Every test must also be valid, which is the default expectation.
question: Do the nodes pass the Gossip Glomers challenges?
race-tests: true

# For all cases that do not say otherwise:
workload: broadcast
node: {program: broadcast, args: {strategy: epoch, max-latency: 600ms}}

cases:
  - name: 1-echo
    workload: echo
    node: echo
    options: {node-count: 1, time-limit: 10}

  - name: 2-unique-ids
    workload: unique-ids
    node: unique-ids
    options: {node-count: 3, time-limit: 30, rate: 1000, availability: total, nemesis: partition}

  - name: 3a-single-node
    options: {node-count: 1, time-limit: 20, rate: 10}

  - name: 3b-multi-node
    options: {node-count: 5, time-limit: 20, rate: 10}

  - name: 3c-fault-tolerant
    options: {node-count: 5, time-limit: 20, rate: 10, nemesis: partition}
    expectations: {lost-count: "= 0"}

  - name: 3d-efficient-I
    node: {program: broadcast, args: {strategy: epoch, max-latency: 655ms}}
    options: {node-count: 25, time-limit: 20, rate: 100, latency: 100}
    expectations:
      msgs-per-op: "< 30"
      stable-latency.p50: "< 400 ms"
      stable-latency.max: "< 600 ms"

  - name: 3e-efficient-II
    node: {program: broadcast, args: {strategy: epoch, max-latency: 1980ms}}
    options: {node-count: 25, time-limit: 20, rate: 100, latency: 100}
    expectations:
      msgs-per-op: "< 20"
      stable-latency.p50: "< 1 s"
      stable-latency.max: "< 2 s"

  # fly.io only requires 3d and 3e to work without faults. This case adds partitions.
  - name: 3de-partitioned
    options: {node-count: 25, time-limit: 20, rate: 100, latency: 100, nemesis: partition}
    expectations: {lost-count: "= 0"}

  - name: 4-g-counter
    workload: g-counter
    node: {program: g-counter, args: {strategy: crdt}}
    options: {node-count: 3, time-limit: 20, rate: 100, nemesis: partition}

  # The challenge suggests seq-kv, where chance decides whether a final read is current. This case leaves nothing to chance.
  - name: 4-g-counter-stale-reads
    workload: g-counter
    node: {program: g-counter, args: {strategy: seq-kv}}
    options: {node-count: 3, time-limit: 20, rate: 100, nemesis: partition, stale-reads: true}

  - name: 5a-single-node
    workload: kafka
    node: {program: kafka, args: {strategy: lamport}}
    options: {node-count: 1, concurrency: 2n, time-limit: 20, rate: 1000}

  # As the challenge suggests.
  - name: 5b-multi-node
    workload: kafka
    node: {program: kafka, args: {strategy: lin-kv}}
    options: {node-count: 2, concurrency: 2n, time-limit: 20, rate: 1000}

  - name: 5c-efficient
    workload: kafka
    node: {program: kafka, args: {strategy: lamport}}
    options: {node-count: 2, concurrency: 2n, time-limit: 20, rate: 1000}

  - name: 6a-single-node
    workload: txn-rw-register
    node: txn-rw-register
    options:
      node-count: 1
      concurrency: 2n
      time-limit: 20
      rate: 1000
      consistency-models: read-uncommitted
      availability: total

  # fly.io has 6b run twice: without faults, and like this.
  - name: 6b-uncommitted
    workload: txn-rw-register
    node: txn-rw-register
    options: {node-count: 2, concurrency: 2n, time-limit: 20, rate: 1000, consistency-models: read-uncommitted}

  - name: 6b-uncommitted-partitioned
    workload: txn-rw-register
    node: txn-rw-register
    options:
      node-count: 2
      concurrency: 2n
      time-limit: 20
      rate: 1000
      consistency-models: read-uncommitted
      availability: total
      nemesis: partition

  - name: 6c-committed
    workload: txn-rw-register
    node: txn-rw-register
    options:
      node-count: 2
      concurrency: 2n
      time-limit: 20
      rate: 1000
      consistency-models: read-committed
      availability: total
      nemesis: partition
