# With rocksdb.write_options.sync, a "replica would not lose any data with machine failure once it has acked the change"
# (kvrocks.conf). With use-rsid-psync, a replica with another history gets a full synchronization.
question: Does a shard of Kvrocks keep the writes that all its replicas have acknowledged?

services:
  kv: {command: [kvrocks, -c, kvrocks.conf, --dir, $STORAGE], count: 2, ready: 6379}
  adapter: {command: [/usr/bin/python3, -BS, kvrocks_clients.py, "kv-1,kv-2"], env: {PYTHONPATH: ../redis}}
workload:
  client: adapter
  setup: {call: start}
  requests:
    add: {call: [add, $value], value: $unique, weight: 14}
    churn: {call: [churn, $value.0, $value.1], value: [$a|b|c, $unique], weight: 3}
    failover: {call: [failover, a]}
    maintain: {call: [maintain, $value.0, $value.1], value: [$0..1, $COMPACT|BGSAVE|FLUSHMEMTABLE]}
    forgotten: {call: [forgotten, $value], value: $a|b|c, read-only: true, weight: 3}
    read: {call: read, read-only: true, at-end: only, timeout: 30 s}
    diverged: {call: diverged, read-only: true, at-end: only, timeout: 30 s}
  check: [set, {none: forgotten}, {none: diverged}]
  recovery-limit: 4 min  # A replica can take minutes to notice that its connection is dead.
faults: {kill: kv, power-failure: kv, rolling-restart: kv, pause: kv, partition: kv -> kv, reset: kv -> kv}
options: {concurrency: 3, rate: 10, time-limit: 15, nemesis-interval: 2}
