# This is a small part of experiment.yaml, with DuckDB's default block size, and without power failures.
question: Does DuckDB survive kills during its checkpoints?

services:
  db: {command: [node, database.mjs, $STORAGE, "262144"], env: {UV_THREADPOOL_SIZE: 6}}
workload:
  requests:
    add: {value: $unique, call: [add, $value]}
    checkpoint: {call: checkpoint}
    items: {read-only: true, at-end: only, call: items}
  check: {set: {read: items}}
  recovery-limit: 1 s
faults: {kill: db}
options: {concurrency: 4, rate: 20, time-limit: 4, nemesis-interval: 1, network: isolated}
