# Delta Lake has ACID transactions, also between concurrent writers:
# https://github.com/delta-io/delta-rs/blob/2c996fa9bc/docs/how-delta-lake-works/delta-lake-acid-transactions.md
# To hunt with crashes, add `faults: {kill: writers}`.
question: Does a Delta table keep its rows through concurrent writes and maintenance?

services:
  writers: {command: [python, -B, delta_writers.py, $STORAGE/table]}
workload:
  requests:
    add: {value: a$unique, call: [add, $value]}
    transfer: {value: {from: $a|b|c, to: $a|b|c, amount: $1..5}, call: [transfer, $value]}
    upsert: {value: $x|y, call: [upsert, $value]}
    replace: {value: $x|y, call: [replace, $value]}
    delete: {value: $x|y, call: [delete, $value]}
    optimize: {value: $compact|z-order|stepwise, call: [optimize, $value]}
    maintain: {value: $checkpoint|cleanup|compact-logs|vacuum|full-vacuum|repair, call: [maintain, $value], weight: 2}
    ingest: {call: ingest}
    stream: {value: s$unique, call: [stream, $value]}
    limit: {call: toggle_limit}
    exceed: {call: toggle_excess, with: limit, weight: 2}
    items: {read-only: true, at-end: also, call: items}
    balances: {read-only: true, at-end: also, call: balances}
    audit: {read-only: true, at-end: also, call: audit, weight: 2}
  check:
    - {set: {read: items, add: [add, stream]}}
    - {bank: {read: balances, total: 300, negative-balances: true}}
    - {none: {read: audit, write: [upsert, replace, delete, optimize, maintain, ingest, limit, exceed]}}
  recovery-limit: 1 s
options: {concurrency: 3, rate: 8, time-limit: 10, network: isolated}
