# Filers with embedded stores are "eventually consistent": https://github.com/seaweedfs/seaweedfs/wiki/Filer-Store-Replication
question: Does a filer of SeaweedFS keep its own change of a file that its peer has created?

services:
  store:
    command: [weed, -logtostderr, server, -ip, store, -dir, $STORAGE, -master.peers, none, -master.telemetry=false]
    env: {WEED_MASTER_VOLUME_GROWTH_COPY_1: 1, GOGC: 400}
    ready: 8080
  filer:
    command: [weed, -logtostderr, filer, -ip, $NODE, -master, "store:9333", -defaultStoreDir, $STORAGE]
    env: {GOGC: 400}
    count: 2
    ready: 8888
    stop-grace-period: 60 s
    restart: on-failure  # A new filer exits if its peer does not listen yet.
  adapter: {command: [/usr/bin/python3, -BS, seaweedfs_filers.py]}
workload:
  client: adapter
  setup: {call: [start, 5], timeout: 60 s}
  requests:
    take-over: {call: [take_over, $value.0, $value.1], value: [filer-$1..2, $unique]}
    undone: {call: undone, read-only: true, at-end: only, timeout: 30 s}
  check: {none: {read: undone, write: take-over}}
  recovery-limit: 90 s
faults: {kill: filer, rolling-restart: filer, pause: filer, partition: filer -> filer, reset: filer}
options: {concurrency: 1, rate: 2, time-limit: 4, nemesis-interval: 2}
