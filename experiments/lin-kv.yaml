# The effect of a nemesis on a test depends on the test's seed, so look at longest-cut before you compare gaps.
question: What does a linearizable store cost, in messages and in time, and how long is it gone when things break?
report: {metrics: [msgs-per-op, op-latency.p50, downtime], by: strategy}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: lin-kv
node: lin-kv
# The faults are short, so that the default seed gives each shape of partition. --repeats adds fault schedules.
options: {rate: 100, time-limit: 30, concurrency: 4n, nemesis-interval: 3}

# With three nodes, a ring of majorities leaves no two nodes that both hear each other, so no node can lead meanwhile.
matrix:
  strategy: [raft, proxy]
  node-count: [3, 5, 7]
  latency: [0, 10, 100]
  nemesis: [none, partition, kill, pause, loss, "partition,kill"]

expectations:
  - verdict: valid
  # Without faults, one election gives a leader, and the auxiliary node behind the proxy is always available.
  - when: {nemesis: none}
    longest-gap: "< 1.5 s"
