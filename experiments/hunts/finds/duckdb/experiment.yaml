# "DuckDB supports ACID database transactions", and its "concurrency model guarantees snapshot isolation":
# https://www.duckdb.org/docs/2.0/sql/statements/transactions
question: Does DuckDB keep its transactions through checkpoints, changes of the schema and crashes?

services:
  db: {command: [node, database.mjs, $STORAGE], env: {UV_THREADPOOL_SIZE: 6}}
workload:
  requests:
    add: {value: $unique, call: [add, $value], weight: 5}
    transfer: {value: {from: $a|b|c|d, to: $a|b|c|d, amount: $1..5}, call: [transfer, $value], weight: 3}
    load: {value: [$unique, $10|100|2500], call: [load, $value.0, $value.1]}
    prune: {call: prune}
    checkpoint: {call: checkpoint, weight: 2}
    index: {value: $create|drop, call: [index, $value]}
    alter: {value: [$items|accounts, $add|drop|retype|comment], call: [alter, $value.0, $value.1]}
    items: {read-only: true, at-end: also, call: items}
    balances: {read-only: true, at-end: also, call: balances}
    audit: {read-only: true, at-end: also, call: audit}
  check:
    - {set: {read: items}}
    - {bank: {read: balances, total: 400, negative-balances: true}}
    - {none: {read: audit, write: [load, prune, checkpoint, index, alter]}}
  recovery-limit: 1 s
faults: {kill: db, power-failure: db}
options: {concurrency: 4, rate: 40, time-limit: 4, nemesis-interval: 1, network: isolated}
