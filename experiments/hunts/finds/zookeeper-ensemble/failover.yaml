# This is a part of experiment.yaml, with three fixed members, few writes, and ZooKeeper's default interval between snapshots.
question: Do all members of a quiet ensemble keep the same znodes, through partitions and kills?

services:
  zk: {command: [sh, start.sh, $NODE], count: 3, ready: 2181}
  adapter: {command: [/usr/bin/python3, -B, ensemble_operations.py]}
workload:
  client: adapter
  recovery-limit: 20 s
  requests:
    add: {value: $unique, call: [add, $client, $value]}
    read: {at-end: only, read-only: true, call: read, timeout: 30 s}
    audit: {at-end: only, read-only: true, call: audit, timeout: 90 s}
  check: [{set: {add: add, read: read}}, {none: audit}]
faults: {kill: zk, partition: zk -> zk}
timeout: 30 min
options: {concurrency: 3, rate: 1, time-limit: 90, nemesis-interval: 4, startup-timeout: 60, network: isolated,
          leader-log: LEADING - LEADER ELECTION TOOK}
