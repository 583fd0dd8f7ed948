# Erasure coding allows reads and deletions: https://github.com/seaweedfs/seaweedfs/wiki/Erasure-Coding-for-warm-storage
question: Does SeaweedFS keep files and deletions while an operator encodes and decodes their volumes?

services:
  master:
    command: [weed, -logtostderr, master, -ip, $ADDRESS, -peers, none, -mdir, $STORAGE, -resumeState,
              -telemetry=false, -defaultReplication, "001"]
    env: {WEED_MASTER_VOLUME_GROWTH_COPY_2: 2, GOGC: 400}
    ready: 9333
  volume:
    command: [weed, -logtostderr, volume, -ip, $NODE, -master, $NODES(master):9333, -dir, $STORAGE, -max, 30, -preStopSeconds, 1]
    env: {GOGC: 400}
    count: 3
    ready: 8080
  adapter: {command: [/usr/bin/python3, -BS, seaweedfs_volumes.py, $NODES(master):9333], env: {GOGC: 400}}
workload:
  client: adapter
  setup: {call: start, timeout: 60 s}
  requests:
    create: {call: [create, $value], value: $unique, weight: 10}
    delete: {call: [change, $value], value: $0..99, weight: 6}
    encode: {call: [operate_on_volume, ec.encode -force, $value], value: $0..99, timeout: 20 s}
    decode: {call: [operate_on_volume, ec.decode, $value], value: $0..99, timeout: 20 s}
    wrong: {call: wrong, read-only: true, at-end: only, timeout: 30 s}
  check: {none: {read: wrong, write: create}}
  recovery-limit: 1 min
faults: {kill: volume, rolling-restart: volume, pause: volume, partition: volume, reset: volume}
options: {concurrency: 3, rate: 3, time-limit: 30, nemesis-interval: 3}
