# The package is "a port of SQLite3" with "persistent storage", and SQLite's transactions are atomic "even if the
# transaction is interrupted by a program crash, an operating system crash, or a power failure":
# https://www.sqlite.org/transactional.html
question: Are the transactions of node-sqlite3-wasm atomic if it crashes?

services:
  bank: {command: [node, bank.cjs, $STORAGE/bank.db]}
workload:
  requests:
    transfer:
      value: {from: $a|b|c, to: $a|b|c, amount: $1..5}
      call: [transfer, $value]
    read: {read-only: true, at-end: also, call: read}
  check: {bank: {total: 300, negative-balances: true}}
  recovery-limit: 1 s
faults: {kill: bank, power-failure: bank}
options: {concurrency: 5, rate: 20, time-limit: 5, nemesis-interval: 1}
