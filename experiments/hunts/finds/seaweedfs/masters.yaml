# Another master takes over from one that has failed: https://github.com/seaweedfs/seaweedfs/wiki/Failover-Master-Server
question: Does SeaweedFS keep acknowledged changes while its three masters fail?

services:
  master:
    command: [weed, -logtostderr, master, -ip, $ADDRESS, -peers, $NODES(master):9333, -mdir, $STORAGE, -resumeState,
              -telemetry=false, -defaultReplication, "001", -electionTimeout, 3s, -heartbeatInterval, 1s]
    env: {WEED_MASTER_VOLUME_GROWTH_COPY_2: 2, GOGC: 400}
    count: 3
    ready: 9333
  volume:
    command: [weed, -logtostderr, volume, -ip, $NODE, -master, $NODES(master):9333, -dir, $STORAGE, -max, 30, -preStopSeconds, 1]
    env: {GOGC: 400}
    count: 2
    ready: 8080
  adapter: {command: [/usr/bin/python3, -BS, seaweedfs_volumes.py, $NODES(master):9333], env: {GOGC: 400}}
workload:
  client: adapter
  setup: {call: start, timeout: 60 s}
  requests:
    create: {call: [create, $value], value: $unique, weight: 10}
    overwrite: {call: [change, $value.0, $value.1], value: [$0..99, $1000..999999], weight: 4}
    delete: {call: [change, $value], value: $0..99, weight: 4}
    wrong: {call: wrong, read-only: true, at-end: only, timeout: 30 s}
  check: {none: {read: wrong, write: create}}
  recovery-limit: 1 min
faults: {kill: master, rolling-restart: master, pause: master, partition: master, reset: master}
options: {concurrency: 3, rate: 2, time-limit: 80, nemesis-interval: 12}
