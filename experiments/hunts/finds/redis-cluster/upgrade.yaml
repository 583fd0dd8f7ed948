# Each node runs the previous release until its first rolling restart.
question: Does Redis Cluster keep synced writes while slots migrate, and its nodes are upgraded one at a time?

services:
  db:
    command:
      - sh
      - -c
      - |
        test $ROLLING_RESTARTS = 0 && exec previous-redis-server cluster.conf --dir $STORAGE
        exec redis-server cluster.conf --dir $STORAGE
    count: 3
    ready: 6379
  adapter:
    command: [/usr/bin/python3, -BS, slot_keys.py]
    env: {PRODUCT: redis, SERVERS: $NODES(db), PYTHONPATH: ../redis:../../servers/python}
workload:
  client: adapter
  setup: {call: form, timeout: 30 s}
  requests:  # slot_keys.py explains the notation.
    add: {call: [add, $value], value: $a|b|c|d $unique, weight: 3}
    hsetex: {call: [write, $value], value: $a|b|c|d HSETEX hash1 $_|EX_500 FIELDS 1 f$1..4 $1..9}
    stream: {call: [write, $value], value: $a|b|c|d XADD stream1 * n $unique; XGROUP CREATE stream1 g 0; XREADGROUP GROUP g c STREAMS stream1 >}
    migrate: {call: [migrate, $value.0, $value.1], value: [$a|b|c|d, $1..3], weight: 2}
    read: {call: read, read-only: true, at-end: only}
    changed: {call: changed, read-only: true, at-end: only}
  check: [{set: {add: add, read: read}}, {none: changed}]
  recovery-limit: 15 s
faults: {rolling-restart: db, pause: db, partition: db -> db, reset: db -> db}
options: {concurrency: 3, rate: 10, time-limit: 15, nemesis-interval: 3, network: isolated}
