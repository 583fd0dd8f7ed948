question: Does Valkey Cluster keep what all nodes of a shard have synced, while slots migrate and primaries change?

services:
  db:
    command: [valkey-server, ../redis-cluster/cluster.conf, --dir, $STORAGE, --shutdown-on-sigterm, failover]
    count: 5
    ready: 6379
  adapter:
    command: [/usr/bin/python3, -BS, ../redis-cluster/slot_keys.py]
    env: {PRODUCT: valkey, SERVERS: $NODES(db), PYTHONPATH: ../redis:../../servers/python}
workload:
  client: adapter
  setup: {call: form, timeout: 30 s}
  requests:  # slot_keys.py explains the notation.
    add: {call: [add, $value], value: $a|b|c|d $unique, weight: 5}
    set: {call: [write, $value], value: $a|b|c|d SET string$1..2 $1..3 $_|NX|IFEQ_1 $_|PX_300|EX_500|KEEPTTL}
    hsetex: {call: [write, $value], value: $a|b|c|d HSETEX hash1 $_|_|FNX|FXX $_|PX_200|EX_2|EX_500|KEEPTTL FIELDS 2 f$1..4 $1..9 f$1..4 $1..9, weight: 2}
    hset: {call: [write, $value], value: $a|b|c|d $HSET|HSETNX|HINCRBY|HINCRBYFLOAT hash1 f$1..4 $1..9}
    hgetex: {call: [write, $value], value: $a|b|c|d HGETEX hash1 $PX_200|EX_500|PERSIST FIELDS 2 f$1..4 f$1..4}
    multi: {call: [write, $value], value: $a|b|c|d MULTI; RPUSH list1 $unique; SADD set1 $1..9; INCR string1; EXEC, weight: 2}
    stream: {call: [write, $value], value: $a|b|c|d XADD stream1 * n $unique; XGROUP CREATE stream1 g 0; XREADGROUP GROUP g c STREAMS stream1 >}
    blob: {call: [write, $value], value: $a|b|c|d SETRANGE blob1 $17000..17099 x}  # It makes a snapshot arrive in parts.
    delete: {call: [write, $value], value: $a|b|c|d $DEL_string1|UNLINK_hash1|LPOP_list1|SPOP_set1|RENAME_string2_string1, weight: 2}
    migrate: {call: [migrate, $value.0, $value.1], value: [$a|b|c|d, $1..3], weight: 5}
    failover: {call: [failover, $value], value: $1..2}
    administer:
      call: [administer, $value.0, $value.1]
      value: [$1..5, $BGREWRITEAOF|CLUSTER_CANCELSLOTMIGRATIONS|CONFIG_SET_dual-channel-replication-enabled_yes|CONFIG_SET_repl-diskless-load_swapdb]
    read: {call: read, read-only: true, at-end: only}
    changed: {call: changed, read-only: true, at-end: only}
    diverged: {call: diverged, read-only: true, at-end: only}
    misplaced: {call: misplaced, read-only: true, at-end: only}
    unhealthy: {call: unhealthy, read-only: true, at-end: only}
  check: [{set: {add: add, read: read}}, {none: changed}, {none: diverged}, {none: misplaced}, {none: unhealthy}]
  recovery-limit: 20 s
faults: {kill: db, power-failure: db, rolling-restart: db, pause: db, partition: db -> db, reset: db -> db}
options: {concurrency: 3, rate: 25, time-limit: 15, nemesis-interval: 4, network: isolated}
matrix: {args.db.count: [3, 5]}
