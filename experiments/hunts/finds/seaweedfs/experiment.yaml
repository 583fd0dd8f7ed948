# A write succeeds only if all replicas have it: https://github.com/seaweedfs/seaweedfs/wiki/Replication
question: Does each replica of a SeaweedFS volume keep the acknowledged changes, while an operator maintains the cluster?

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
    overwrite: {call: [change, $value.0, $value.1], value: [$0..99, $1000..999999], weight: 4}
    delete: {call: [change, $value], value: $0..99, weight: 4}
    vacuum: {call: [operate, volume.vacuum -garbageThreshold 0.001], weight: 2, timeout: 60 s}
    repair: {call: [operate, volume.fix.replication -apply], timeout: 60 s}
    move: {call: [move, $value], value: $0..99, timeout: 60 s}
    wrong: {call: wrong, read-only: true, at-end: only, timeout: 30 s}
  check: {none: {read: wrong, write: create}}
  recovery-limit: 1 min
faults: {kill: volume, rolling-restart: volume, pause: volume, partition: volume, reset: volume}
# A command of the operator can take over 20 s, and only one runs at a time.
options: {concurrency: 3, rate: 2, time-limit: 120, nemesis-interval: 15}
