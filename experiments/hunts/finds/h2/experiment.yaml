# "Transactions in this database are always atomic", and for durability, the manual names SET WRITE_DELAY and
# CHECKPOINT SYNC: https://h2database.com/html/advanced.html#acid
question: Does H2 keep its committed transactions, and keep them whole?

services:
  h2: {command: [java, Tables]}
workload:
  setup: {call: create}
  requests:
    add: {weight: 15, value: $unique, call: [add, $value]}
    numbers: {read-only: true, at-end: also, call: numbers}
    transfer:
      weight: 15
      value: {from: $a|b|c|d, to: $a|b|c|d, amount: $1..5}
      call: [transfer, $value.from, $value.to, $value.amount]
    balances: {weight: 5, read-only: true, at-end: also, call: balances}
    backup: {read-only: true, call: [backup, $unique]}
    analyze: {call: [execute, ANALYZE]}
    compact: {call: [execute, SHUTDOWN COMPACT]}
    shutdown: {call: [execute, SHUTDOWN]}
    add-column: {call: [execute, ALTER TABLE numbers ADD COLUMN IF NOT EXISTS extra INT]}
    drop-column: {call: [execute, ALTER TABLE numbers DROP COLUMN IF EXISTS extra]}
    create-index: {call: [execute, CREATE INDEX IF NOT EXISTS by_balance ON accounts (balance)]}
    drop-index: {call: [execute, DROP INDEX IF EXISTS by_balance]}
  check:
    - set: {read: numbers}
    - bank: {read: [balances, backup], total: 100, negative-balances: true}
faults: {kill: h2, power-failure: h2, rolling-restart: h2}
options: {concurrency: 4, rate: 30, time-limit: 10, nemesis-interval: 3}
