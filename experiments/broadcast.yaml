question: What does each way to broadcast cost, in messages and in time, as the cluster and the latency grow?
report: {metrics: [msgs-per-op, stable-latency.p50], by: strategy}
repeats: 1    # Without this line, Glomers adds seeds until the comparison is decided.

workload: broadcast
node: broadcast
# The faults are short, so that the default seed gives each shape of partition. --repeats adds fault schedules.
options: {rate: 50, time-limit: 20, nemesis-interval: 2}

matrix:
  strategy: [flood, gossip, tree, star, epoch]
  node-count: [5, 10, 25, 50, 100]
  latency: [0, 10, 50, 100, 200]
  nemesis: [none, partition]
exclude:
  # The cluster grows at 100 ms a hop, and the latency with 25 nodes: two curves of five points each, not 25 points.
  - {node-count: [5, 10, 50, 100], latency: [0, 10, 50, 200]}

expectations:
  - verdict: valid
    lost-count: "= 0"
  # The options of the challenges 3d and 3e.
  - when: &challenge {node-count: 25, latency: 100, nemesis: none}
    stable-latency.max: "< 1 s"

# For glomers tune: how few messages are enough for that?
tune:
  when: *challenge
  strategy: [gossip, tree, star, epoch]
  gossip-interval: {from: 10 ms, to: 1 s}
  fan-out: {from: 1, to: 24}
  flush-interval: {from: 10 ms, to: 2 s}
  max-latency: {from: 100 ms, to: 2 s}
