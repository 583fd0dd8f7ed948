# This is the part of experiment.yaml about migrations, so that more faults hit one.
question: Does Redis Cluster keep synced writes while slots migrate, if it has no replicas?

services:
  db:
    command: [redis-server, cluster.conf, --dir, $STORAGE]
    count: 3
    ready: 6379
  adapter:
    command: [/usr/bin/python3, -BS, slot_keys.py]
    env: {PRODUCT: redis, SERVERS: $NODES(db), PYTHONPATH: ../redis:../../servers/python}
workload:
  client: adapter
  setup: {call: form, timeout: 30 s}
  requests:
    add: {call: [add, $value], value: $a|b|c|d $unique}
    migrate: {call: [migrate, $value.0, $value.1], value: [$a|b|c|d, $1..3]}
    read: {call: read, read-only: true, at-end: only}
    misplaced: {call: misplaced, read-only: true, at-end: only}
    unhealthy: {call: unhealthy, read-only: true, at-end: only}
  check: [{set: {add: add, read: read}}, {none: misplaced}, {none: unhealthy}]
  recovery-limit: 15 s
faults: {kill: db, power-failure: db, pause: db, partition: db -> db, reset: db -> db}
options: {concurrency: 3, rate: 25, time-limit: 20, nemesis-interval: 2, network: isolated}
