question: What does it cost to count together, with a replica on each node or with a shared store?
report: {metrics: [msgs-per-op, op-latency.p50], by: strategy}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: g-counter
node: g-counter
# The faults are short, so that the default seed gives each shape of partition. --repeats adds fault schedules.
options: {rate: 100, time-limit: 20, nemesis-interval: 2}

matrix:
  strategy: [crdt, seq-kv]
  node-count: [3, 10, 25]
  latency: [0, 50, 200]
  nemesis: [none, partition]

expectations:
  verdict: valid
