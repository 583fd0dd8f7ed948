# This is a part of experiment.yaml with slow imports, and with an append-only file that consists only of commands.
question: Does Valkey Cluster keep imported keys through a restart?

services:
  db:
    command: [valkey-server, ../redis-cluster/cluster.conf, --dir, $STORAGE, --rdb-key-save-delay, "400000", --aof-use-rdb-preamble, "no",
              --auto-aof-rewrite-percentage, "0"]
    count: 2
    ready: 6379
  adapter:
    command: [/usr/bin/python3, -BS, ../redis-cluster/slot_keys.py]
    env: {PRODUCT: valkey, SERVERS: $NODES(db), PYTHONPATH: ../redis:../../servers/python}
workload:
  client: adapter
  setup: {call: form, timeout: 30 s}
  requests:  # slot_keys.py explains the notation.
    blob: {call: [write, $value], value: c SETRANGE blob$1..3 17000 x, weight: 2}
    migrate: {call: [migrate, $value.0, $value.1], value: [c, $1..2], weight: 2}
    rewrite: {call: [administer, $value, BGREWRITEAOF], value: $1..2}
    changed: {call: changed, read-only: true, at-end: only}
  check: {none: changed}
  recovery-limit: 10 s
faults: {kill: db, rolling-restart: db}
options: {concurrency: 2, rate: 4, time-limit: 12, nemesis-interval: 3, network: isolated}
