# Kills, pauses and message loss need the simulator; Maelstrom's only fault is the partition.
# The effect of a nemesis on a test depends on the test's seed, so look at longest-cut before you compare gaps.
question: What do strict serializable transactions cost, one by one and in batches, as the cluster and the latency grow?
report: {metrics: [msgs-per-op, op-latency.p50], by: max-batch}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: txn-list-append
node: {program: txn-list-append, args: {strategy: serializable}}
# The faults are short, so that the default seed gives each shape of partition. --repeats adds fault schedules.
options: {rate: 100, time-limit: 30, concurrency: 4n, nemesis-interval: 3}

matrix:
  max-batch: [1, 1000]
  node-count: [3, 5, 7]
  latency: [0, 10, 100]
  nemesis: [none, partition, kill, pause, loss, "partition,kill"]

expectations:
  verdict: valid
