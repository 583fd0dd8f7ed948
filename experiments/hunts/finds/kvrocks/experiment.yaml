# With rocksdb.write_options.sync, a write is on the disk before it "is considered complete" (kvrocks.conf). A replica receives
# "every batch the master gets": https://kvrocks.apache.org/docs/replication
question: Does each key of Kvrocks read the same after a restart or a compaction, on a replica, and under a new name?

services:
  primary:
    command: [kvrocks, -c, kvrocks.conf, --dir, $STORAGE]
    ready: 6379
  replica:
    command: [kvrocks, -c, kvrocks.conf, --dir, $STORAGE, --slaveof, primary 6379]
    ready: 6379
  adapter: {command: [/usr/bin/python3, -BS, kvrocks_types.py], env: {PYTHONPATH: ../redis}}
workload:
  client: adapter
  setup: {call: [write, XGROUP CREATE stream1 g1 0 MKSTREAM; TDIGEST.CREATE digest1]}
  requests:  # ../redis/resp_copies.py explains the notation.
    set: {call: [write, $value], value: SET string$1..2 $1..3 $_|NX|XX $_|EX_5|KEEPTTL}
    hset: {call: [write, $value], value: $HSET|HSETNX|HINCRBY hash$1..2 f$1..4 $1..9}
    hdel: {call: [write, $value], value: HDEL hash$1..2 f$1..4}
    push: {call: [write, $value], value: $LPUSH|RPUSH list$1..2 $1..9 $1..9}
    lmove: {call: [write, $value], value: LMOVE list$1..2 list$1..2 $LEFT|RIGHT $LEFT|RIGHT}
    sadd: {call: [write, $value], value: $SADD|SADD|SREM set$1..2 $1..9 $1..9}
    zadd: {call: [write, $value], value: ZADD zset$1..2 $_|NX|GT $1..9 $a|b|c|d|e}
    zstore: {call: [write, $value], value: $ZUNIONSTORE|ZINTERSTORE zset$1..2 2 zset1 zset2}
    setbit: {call: [write, $value], value: SETBIT bitmap$1..2 $0|7|9000|20000 $0..1}
    json-set: {call: [write, $value], value: 'JSON.SET json$1..2 $$ {"n":$1..9}'}
    bf-insert: {call: [write, $value], value: BF.INSERT bloom$1..2 CAPACITY 2 ITEMS $1..9}
    pfadd: {call: [write, $value], value: PFADD hll$1..2 $1..99}
    tdigest-add: {call: [write, $value], value: TDIGEST.ADD digest1 $1..999}
    ts-add: {call: [write, $value], value: TS.ADD series$1..2 $1..99 $1..9 RETENTION $0|30 CHUNK_SIZE 48 ON_DUPLICATE LAST, weight: 3}
    ts-del: {call: [write, $value], value: TS.DEL series$1..2 $1..50 $51..99}
    xadd: {call: [write, $value], value: XADD stream1 MAXLEN 8 * n $unique}
    xreadgroup: {call: [write, $value], value: XREADGROUP GROUP g1 c$1..2 COUNT 2 STREAMS stream1 >}
    xack: {call: [write, $value], value: XACK stream1 g1 id$0..5}
    multi;: {call: [write, $value], value: MULTI; DEL hash1; HSET hash1 f$1..4 $1..9; RPUSH list1 $1..9; EXEC}
    copy: {call: [write, $value], value: COPY $hash1_hash2|list1_list2|set1_set2|zset1_zset2|stream1_stream2|series1_series2|hll1_hll2 REPLACE, weight: 3}
    rename: {call: [write, $value], value: RENAME $hash2_hash1|list2_list1|set2_set1|zset2_zset1|bitmap2_bitmap1|bloom2_bloom1, weight: 3}
    expire: {call: [write, $value], value: EXPIRE $hash2|list2|set2|zset2|series2|stream2 $2|5|500}
    delete: {call: [write, $value], value: $DEL|PERSIST $hash2|list2|set2|zset2|series2|stream2}
    maintain: {call: [administer, $value], value: $primary|replica $COMPACT|BGSAVE|FLUSHMEMTABLE|FLUSHBACKUP|DBSIZE_SCAN}
    changed: {call: changed, read-only: true, at-end: only}
    miscopied: {call: miscopied, read-only: true, at-end: also}
    diverged: {call: diverged, read-only: true, at-end: also}
  check: {none: [changed, miscopied, diverged]}
  recovery-limit: 3 min  # A replica can take over a minute to notice that its connection is dead.
faults:
  kill: [primary, replica]
  power-failure: [primary, replica]
  rolling-restart: [primary, replica]
  pause: [primary, replica]
  partition: replica -> primary
  reset: replica -> primary
options: {concurrency: 2, rate: 20, time-limit: 15, nemesis-interval: 3}
