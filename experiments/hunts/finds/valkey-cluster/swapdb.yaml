# This is a part of experiment.yaml with slow imports, and with a replica that keeps its data while it loads a snapshot.
question: Does a replica of Valkey Cluster synchronize while its primary imports a slot?

services:
  db:
    command: [valkey-server, ../redis-cluster/cluster.conf, --dir, $STORAGE, --rdb-key-save-delay, "500000", --repl-diskless-load, swapdb,
              --auto-aof-rewrite-percentage, "0"]
    count: 4
    ready: 6379
  adapter:
    command: [/usr/bin/python3, -BS, ../redis-cluster/slot_keys.py]
    env: {PRODUCT: valkey, SERVERS: $NODES(db), PYTHONPATH: ../redis:../../servers/python}
workload:
  client: adapter
  setup: {call: form, timeout: 30 s}
  requests:  # slot_keys.py explains the notation.
    blob: {call: [write, $value], value: c SETRANGE blob$1..3 17000 x}
    migrate: {call: [migrate, $value.0, $value.1], value: [c, $1..2]}
    changed: {call: changed, read-only: true, at-end: only}
  check: {none: changed}
  recovery-limit: 10 s
faults: {kill: db, rolling-restart: db}
options: {concurrency: 2, rate: 4, time-limit: 12, nemesis-interval: 3, network: isolated}
