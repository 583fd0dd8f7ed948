# BGSAVE writes a backup: https://kvrocks.apache.org/docs/backup
question: Does a replica of Kvrocks catch up after it was restored from its backup, or replaced by an empty one?

services:
  kv1: {command: [kvrocks, -c, kvrocks.conf, --dir, $STORAGE], ready: 6379}
  kv2:
    command:
      - sh
      - -c
      - |
        if mkdir $STORAGE/restored-$ROLLING_RESTARTS; then rm -rf $STORAGE/db; mv $STORAGE/backup $STORAGE/db; fi 2>/dev/null
        exec kvrocks -c kvrocks.conf --dir $STORAGE --replication-group-sync yes
    ready: 6379
  adapter: {command: [/usr/bin/python3, -BS, kvrocks_clients.py, "kv1,kv2"], env: {PYTHONPATH: ../redis}}
workload:
  client: adapter
  setup: {call: start}
  requests:
    add: {call: [add, $value], value: $unique, weight: 14}
    churn: {call: [churn, $value.0, $value.1], value: [$a|b|c, $unique], weight: 4}
    maintain: {call: [maintain, $value.0, $value.1], value: [$0..1, $COMPACT|BGSAVE|FLUSHMEMTABLE], weight: 3}
    read: {call: read, read-only: true, at-end: only, timeout: 30 s}
    diverged: {call: diverged, read-only: true, at-end: only, timeout: 30 s}
  check: [set, {none: diverged}]
  recovery-limit: 4 min
faults: {rolling-restart: kv2, kill: kv1, power-failure: kv1, partition: kv2 -> kv1, reset: kv2 -> kv1}
options: {concurrency: 3, rate: 10, time-limit: 15, nemesis-interval: 2}
