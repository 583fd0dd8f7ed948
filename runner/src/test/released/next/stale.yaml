question: Do the counter and the log survive the oldest answers of their stores?
options: {node-count: 2, time-limit: 2, rate: 20}
race-tests: false
cases:
  - {name: counter, workload: g-counter, node: g-counter, options: {stale-reads: true}}
  - {name: log, workload: kafka, node: kafka, options: {poll-from-committed: true}}
