# A commit with the option sync is durable, and by default RocksDB recovers to the last intact record of its log. RocksDB
# supports any POSIX file system.
question: Does a TransactionDB keep the transactions that it has committed?

services:
  db: {command: [python, -B, transaction_db.py, $STORAGE]}
workload:
  requests:
    add: {value: $unique, call: [add, $value]}
    read: {read-only: true, at-end: only, call: read}
  check: set-full
faults: {kill: db, power-failure: db}
options: {concurrency: 4, rate: 10, time-limit: 15, nemesis-interval: 3, file-system: posix}
