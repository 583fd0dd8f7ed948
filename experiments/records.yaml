# The example nodes beside the best results that others have published, each with its source. The expectations decide
# whether a test passes; the report only lists the records beside the measured values. All records were measured
# on the real Maelstrom, so on their authors' machines and in real time. None is a number of operations: computing takes
# no virtual time, so that number would only repeat the rate.
question: Do our programs keep the promises that we make for them, and how do they compare with what others have published?
race-tests: true

cases:
  - name: 2-unique-ids
    workload: unique-ids
    node: unique-ids
    options: {node-count: 3, time-limit: 30, rate: 1000, availability: total, nemesis: partition}
    expectations:
      server-messages: "= 0"
      ok-fraction: "= 1"

  - name: 2-unique-ids-fast
    workload: unique-ids
    node: unique-ids
    options: {node-count: 10, time-limit: 30, rate: 10000, concurrency: 10n, availability: total, nemesis: partition}
    expectations:
      server-messages: "= 0"
      ok-fraction: "= 1"
    records:
      - metric: server-messages
        value: 0
        by: rahultumpala/dist-sys-flyio
        source: https://github.com/rahultumpala/dist-sys-flyio/blob/84e81714d7f305c8fbd9233e924f8098b8819216/unique-ids/README.md

  # The longest delay that an idle machine allows, which needs the fewest messages, as glomers tune found.
  # gossip-glomers.yaml leaves a hub more time to stall.
  - name: 3d-efficient-I
    workload: broadcast
    node: {program: broadcast, args: {strategy: epoch, max-latency: 700ms}}
    tune: &latency {max-latency: {from: 100 ms, to: 3 s}}
    options: {node-count: 25, time-limit: 20, rate: 100, latency: 100}
    expectations:
      msgs-per-op: "<= 1.1"
      stable-latency.p50: "< 400 ms"
      stable-latency.max: "< 600 ms"
      lost-count: "= 0"
    records:
      - metric: msgs-per-op
        value: 7.75
        by: tirasundaraa/gossip-glomers
        note: a batched tree, p50 333 ms, max 533 ms; nothing spreads while its root is cut off
        source: https://github.com/tirasundaraa/gossip-glomers/blob/4ecd5bd8dfe2fc43697892a6be5f24882a12961c/docs/research.md

  - name: 3e-efficient-II
    workload: broadcast
    node: {program: broadcast, args: {strategy: epoch, max-latency: 2010ms}}
    tune: *latency
    options: {node-count: 25, time-limit: 20, rate: 100, latency: 100}
    expectations:
      msgs-per-op: "<= 0.37"
      stable-latency.p50: "< 1 s"
      stable-latency.max: "< 2 s"
      lost-count: "= 0"
    records:
      - metric: msgs-per-op
        value: 1.92
        by: teivah/gossip-glomers
        note: a star with batches, p50 764 ms, max 1,087 ms
        source: https://github.com/teivah/gossip-glomers/blob/2c564837595fa0c41755996752a09e448c34e032/README.md
      - metric: msgs-per-op
        value: 1.987
        by: DnMllr/gossip-glomers
        note: a star with batches, p50 339 ms, max 678 ms
        source: https://github.com/DnMllr/gossip-glomers/blob/86ab58045eff611ab210a53c58e98ab97a04f3f4/crates/broadcast/src/main.rs

  - name: 3de-partitioned
    workload: broadcast
    node: {program: broadcast, args: {strategy: epoch, max-latency: 560ms}}
    tune: *latency
    # A value is stable only when the nodes that are cut off have it, too. So only the time beyond the cuts has a limit.
    seeds: [1, 2, 3]
    options: {node-count: 25, time-limit: 60, rate: 100, latency: 100, nemesis: partition, nemesis-interval: 5}
    expectations:
      msgs-per-op: "<= 3"
      stable-latency.over-cut: "< 1 s"
      lost-count: "= 0"
    records:
      - metric: msgs-per-op
        value: 10.54
        by: seyoungjkim/gossip-glomers
        note: each node the root of a tree of its own
        source: https://github.com/seyoungjkim/gossip-glomers/blob/8de02ab52bc260f734d79db5c89b9f7c89b12cff/maelstrom-broadcast-3e/RESULTS.md
      - metric: stable-latency.p50
        value: 637 ms
        by: seyoungjkim/gossip-glomers
        source: https://github.com/seyoungjkim/gossip-glomers/blob/8de02ab52bc260f734d79db5c89b9f7c89b12cff/maelstrom-broadcast-3e/RESULTS.md
      - metric: stable-latency.max
        value: 3507 ms
        by: seyoungjkim/gossip-glomers
        note: how long its cuts were is not told; here, longest-cut says what is the network's part
        source: https://github.com/seyoungjkim/gossip-glomers/blob/8de02ab52bc260f734d79db5c89b9f7c89b12cff/maelstrom-broadcast-3e/RESULTS.md

  - name: 4-g-counter
    workload: g-counter
    node: {program: g-counter, args: {strategy: crdt}}
    options: {node-count: 3, time-limit: 20, rate: 100, nemesis: partition}
    expectations: {msgs-per-op: "<= 0.1"}
    records:
      - metric: msgs-per-op
        value: 0.718
        by: teleivo/gossip-gloomers-go
        note: a CRDT, its whole state gossiped
        source: https://github.com/teleivo/gossip-gloomers-go/blob/d29beb840fc7d3b533707b6b1324b8f952d2fbef/maelstrom-counter/test.sh

  # We have no source for a published result of 5c, or of 6a to 6c.
  - name: 5c-efficient
    workload: kafka
    node: {program: kafka, args: {strategy: lamport}}
    options: {node-count: 2, concurrency: 2n, time-limit: 20, rate: 1000}
    expectations:
      msgs-per-op: "<= 0.05"
      ok-fraction: ">= 0.999"
      realtime-lag.max: "< 300 ms"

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
    expectations: {msgs-per-op: "<= 0.1"}

  - name: 6b-uncommitted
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
    expectations: {msgs-per-op: "<= 0.1"}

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
    expectations: {msgs-per-op: "<= 0.1"}
