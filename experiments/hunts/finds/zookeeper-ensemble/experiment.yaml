# ZooKeeper acknowledges a write when a quorum has synced it, and all servers apply the same transactions.
question: Do all members of an ensemble keep the same znodes, through faults and reconfigurations?

services:
  # Snapshots are frequent, and each start purges old files.
  zk: {command: [sh, start.sh, $NODE], count: 4, ready: 2181, env: {SETTINGS: snapCount=30 autopurge.purgeInterval=1}}
  adapter: {command: [/usr/bin/python3, -B, ensemble_operations.py]}
workload:
  client: adapter
  recovery-limit: 40 s
  requests:
    add: {weight: 10, value: $unique, call: [add, $client, $value]}
    create: {weight: 10, value: [$persistent|ephemeral|container|ttl, $a|b|c|aa|ab|ba|aaa, $unique], call: [change, $client, $value]}
    change: {weight: 10, value: [$delete|set|acl, $a|b|c|aa|ab|ba|aaa, $unique], call: [change, $client, $value]}
    replace: {weight: 5, value: [$persistent|ephemeral, $a|b|c|aa|ab|ba|aaa, $unique], call: [replace, $client, $value]}
    end-session: {weight: 2, call: [end_session, $client]}
    assign: {value: [$1..4, $participant|participant|observer|removed], call: [assign, $value.0, $value.1]}
    read: {at-end: only, read-only: true, call: read, timeout: 30 s}
    audit: {at-end: only, read-only: true, call: audit, timeout: 90 s}
  check: [{set: {add: add, read: read}}, {none: audit}]
faults: {kill: zk, power-failure: zk, pause: zk, partition: zk, reset: zk, disk-slow: zk, rolling-restart: zk}
timeout: 30 min
options: {concurrency: 4, rate: 30, time-limit: 30, nemesis-interval: 3, startup-timeout: 60, network: isolated,
          leader-log: LEADING - LEADER ELECTION TOOK}
