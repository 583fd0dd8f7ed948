# This is migration.yaml with one busy slot and only kills, so that writes are in flight while the slot changes its owner.
question: Does Redis Cluster keep synced writes while slots migrate, if it has no replicas?

services:
  db:
    command: [redis-server, cluster.conf, --dir, $STORAGE, --rdb-key-save-delay, "0", --auto-aof-rewrite-percentage, "0"]
    count: 3
    ready: 6379
  adapter:
    command: [/usr/bin/python3, -BS, slot_keys.py]
    env: {PRODUCT: redis, SERVERS: $NODES(db), PYTHONPATH: ../redis:../../servers/python}
workload:
  client: adapter
  setup: {call: form, timeout: 30 s}
  requests:
    add: {call: [add, $value], value: b $unique, weight: 8}
    migrate: {call: [migrate, $value.0, $value.1], value: [b, $1..3]}
    read: {call: read, read-only: true, at-end: only}
  check: {set: {add: add, read: read}}
  recovery-limit: 15 s
faults: {kill: db}
options: {concurrency: 3, rate: 150, time-limit: 10, nemesis-interval: 1, network: isolated}
