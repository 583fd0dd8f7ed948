# A slot moves with CLUSTERX MIGRATE, and then with a change of the topology: https://kvrocks.apache.org/docs/cluster
question: Does Kvrocks keep acknowledged writes while slots move between two primaries?

services:
  kv: {command: [kvrocks, -c, kvrocks.conf, --dir, $STORAGE], count: 2, ready: 6379}
  adapter: {command: [/usr/bin/python3, -BS, kvrocks_clients.py, kv-1, kv-2], env: {PYTHONPATH: ../redis}}
workload:
  client: adapter
  setup: {call: start}
  requests:
    add: {call: [add, $value], value: $unique, weight: 12}
    churn: {call: [churn, $value.0, $value.1], value: [$a|b|c, $unique], weight: 5}
    migrate: {call: [migrate, $value], value: $a|b|c, weight: 3}
    maintain: {call: [maintain, $value.0, $value.1], value: [$0..1, $COMPACT|BGSAVE|FLUSHMEMTABLE]}
    read: {call: read, read-only: true, at-end: only, timeout: 30 s}
    diverged: {call: diverged, read-only: true, at-end: only, timeout: 30 s}
  check: [set, {none: diverged}]
  recovery-limit: 30 s
faults: {kill: kv, power-failure: kv, rolling-restart: kv, pause: kv, partition: kv -> kv, reset: kv -> kv}
options: {concurrency: 3, rate: 10, latency: 10, time-limit: 20, nemesis-interval: 1.5}
