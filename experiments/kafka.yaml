question: What does each way to keep logs cost, and how late do readers learn of a message?
report: {metrics: [msgs-per-op, realtime-lag.max], by: strategy}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: kafka
node: kafka
# The faults are short, so that the default seed gives each shape of partition. --repeats adds fault schedules.
options: {rate: 100, time-limit: 20, concurrency: 2n, nemesis-interval: 2}

matrix:
  strategy: [lamport, owner, lin-kv]
  node-count: [2, 5, 10]
  latency: [0, 50]
  nemesis: [none, partition]

expectations:
  verdict: valid
