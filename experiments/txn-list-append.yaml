# The effect of a nemesis on a test depends on the test's seed, so look at longest-cut before you compare gaps.
question: What do strict serializable transactions cost, one by one and in batches, as the cluster and the latency grow?
report: {metrics: [msgs-per-op, op-latency.p50], by: max-batch}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: txn-list-append
node: {program: txn-list-append, args: {strategy: serializable}}
# The faults are short, so that the default seed gives each shape of partition. --repeats adds fault schedules.
# Without batches, a transaction takes 0.4 s at the highest latency, so more clients would mostly time out in the queue.
options: {rate: 100, time-limit: 30, concurrency: 10, nemesis-interval: 3}

matrix:
  max-batch: [1, 1000]
  node-count: [3, 5, 7]
  latency: [0, 10, 100]
  nemesis: [none, partition, kill, pause, loss, "partition,kill"]

expectations:
  verdict: valid
