# Filers with embedded stores are "eventually consistent": https://github.com/seaweedfs/seaweedfs/wiki/Filer-Store-Replication
question: Do two filers of SeaweedFS end with the same files?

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
  setup: {call: [start, 15], timeout: 60 s}
  requests:
    create: {call: [create, $value.0, $value.1], value: [filer-$1..2, $unique], weight: 3}
    overwrite: {call: [change, $value.0, $value.1], value: [$0..99, $1000..999999]}
    delete: {call: [change, $value], value: $0..99}
    rename: {call: [rename, $value], value: $0..99}
    wrong: {call: wrong, read-only: true, at-end: only, timeout: 30 s}
  check: {none: {read: wrong, write: create}}
  recovery-limit: 90 s  # A filer stores its log of changes once a minute.
faults: {kill: filer, rolling-restart: filer, pause: filer, partition: filer -> filer, reset: filer}
options: {concurrency: 2, rate: 3, time-limit: 20, nemesis-interval: 5}
