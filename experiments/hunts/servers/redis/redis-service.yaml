# Needs Debian's redis-server and python3-redis. ../lost-writes says what the documentation of Redis promises.
question: Does Redis keep what it has acknowledged, when its power fails and its clients keep running?

workload:
  client: adapter
  requests:
    add: {value: $unique, call: [add, $value]}
    read: {read-only: true, at-end: only, call: read}
  check: set-full
services:
  db:
    command: [sh, -c, 'exec redis-server --dir $STORAGE --protected-mode no --appendonly yes --appendfsync "$APPENDFSYNC"']
    ready: 6379
  adapter: {command: [/usr/bin/python3, -B, redis_adapter.py], count: 2, env: {PYTHONPATH: ../python}}
faults: {power-failure: db, reset: adapter -> db}
options: {rate: 20, time-limit: 10, nemesis-interval: 2}
matrix: {args.db.env.APPENDFSYNC: [everysec, always]}
