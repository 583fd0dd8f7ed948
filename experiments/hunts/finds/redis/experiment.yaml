# The append-only file is "replayed again at server startup, reconstructing the original dataset", and replicas are "exact copies":
# https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/ and ../replication/
question: Does each key of Redis read the same after a restart, and on a replica?

services:
  primary: {command: [redis-server, redis.conf, --dir, $STORAGE], ready: 6379}
  replica: {command: [redis-server, redis.conf, --dir, $STORAGE, --replicaof, primary, "6379"], ready: 6379}
  adapter: {command: [/usr/bin/python3, -BS, redis_types.py]}
workload:
  client: adapter
  setup: {call: [write, XGROUP CREATE stream1 g1 0 MKSTREAM; XGROUP CREATE stream1 g2 0]}
  requests:  # resp_copies.py explains the notation.
    set: {call: [write, $value], value: SET string$1..2 $1..3 $_|NX|XX|IFEQ_1|IFNE_1 $_|GET $_|PX_300|EX_5|KEEPTTL|PXAT_1}
    msetex: {call: [write, $value], value: MSETEX 2 string1 $1..3 string2 $1..3 $_|NX|XX $_|PX_300|EX_5|KEEPTTL|PXAT_1}
    increx: {call: [write, $value], value: INCREX string$1..2 $_|BYINT_-2|BYFLOAT_3 $_|SATURATE $_|LBOUND_0|UBOUND_4 $_|PX_300|EX_5_ENX|PERSIST|PXAT_1, weight: 2}
    getex: {call: [write, $value], value: GETEX string$1..2 $PX_300|EX_500|PERSIST}
    delex: {call: [write, $value], value: DELEX string$1..2 $IFEQ|IFNE $1..3}
    bitop: {call: [write, $value], value: BITOP $DIFF|DIFF1|ANDOR|ONE string3 string$1..3 string$1..3}
    hsetex: {call: [write, $value], value: HSETEX hash$1..2 $_|_|FNX|FXX $_|PX_100|EX_2|EX_500|KEEPTTL|PXAT_1 FIELDS 2 f$1..4 $1..9 f$1..4 $1..9, weight: 3}
    hset: {call: [write, $value], value: $HSET|HSETNX|HINCRBY|HINCRBYFLOAT hash$1..2 f$1..4 $1..9}
    hgetex: {call: [write, $value], value: HGETEX hash$1..2 $_|PX_100|EX_500|PERSIST|PXAT_1 FIELDS 2 f$1..4 f$1..4}
    hpexpire: {call: [write, $value], value: HPEXPIRE hash$1..2 $0|100|2000|500000 $_|NX|XX|GT|LT FIELDS 2 f$1..4 f$1..4}
    hgetdel: {call: [write, $value], value: $HGETDEL|HPERSIST hash$1..2 FIELDS 2 f$1..4 f$1..4}
    push: {call: [write, $value], value: $LPUSH|RPUSH list$1..2 $1..9 $1..9}
    lmove: {call: [write, $value], value: LMOVE list$1..2 list$1..2 $LEFT|RIGHT $LEFT|RIGHT}
    lmpop: {call: [write, $value], value: LMPOP 2 list$1..2 list$1..2 $LEFT|RIGHT COUNT $1..3}
    sadd: {call: [write, $value], value: SADD set$1..2 $1..9 $1..9 $a|b|1}
    spop: {call: [write, $value], value: SPOP set$1..2 $_|2|5}
    zadd: {call: [write, $value], value: ZADD zset$1..2 $_|NX|GT $_|INCR $1..9 $a|b|c|d|e}
    zstore: {call: [write, $value], value: $ZUNIONSTORE|ZINTERSTORE zset$1..2 2 zset$1..2 set$1..2 AGGREGATE $SUM|MIN|COUNT}
    arset: {call: [write, $value], value: ARSET array$1..2 $0|3|9|4095|9000 $1..9 $1..9.50 $a|longer-than-a-word}
    arinsert: {call: [write, $value], value: ARINSERT array$1..2 $unique $a|b|007}
    arring: {call: [write, $value], value: ARRING array$1..2 $3|5|20 $unique $a|b}
    arseek: {call: [write, $value], value: ARSEEK array$1..2 $0|2|4095}
    ardel: {call: [write, $value], value: $ARDEL|ARDELRANGE array$1..2 $0..9 $0|5|9999}
    vadd: {call: [write, $value], value: VADD vectors$1..2 VALUES 3 $1..9 $1..9 $1..9 e$1..3 $_|SETATTR_1|SETATTR_2, weight: 2}
    vsetattr: {call: [write, $value], value: 'VSETATTR vectors$1..2 e$1..3 {"n":$1..9}'}
    vrem: {call: [write, $value], value: VREM vectors$1..2 e$1..3}
    xadd: {call: [write, $value], value: XADD stream1 $_|IDMPAUTO_p|IDMP_q_1 * n $1..99, weight: 5}
    xadd-trim: {call: [write, $value], value: XADD stream1 $KEEPREF|DELREF|ACKED MAXLEN ~ $2..9 $_|LIMIT_3 * n $unique}
    xtrim: {call: [write, $value], value: XTRIM stream1 $MAXLEN_3|MAXLEN_8|MINID_id4 $KEEPREF|DELREF|ACKED}
    xreadgroup: {call: [write, $value], value: XREADGROUP GROUP g$1..2 c$1..2 COUNT $1..3 $_|CLAIM_100 $_|_|NOACK STREAMS stream1 >, weight: 4}
    xack: {call: [write, $value], value: XACK stream1 g$1..2 id$0..9 id$0..9}
    xackdel: {call: [write, $value], value: XACKDEL stream1 g$1..2 $KEEPREF|DELREF|ACKED IDS 2 id$0..9 id$0..9}
    xdelex: {call: [write, $value], value: XDELEX stream1 $KEEPREF|DELREF|ACKED IDS 1 id$0..9}
    xnack: {call: [write, $value], value: XNACK stream1 g$1..2 $SILENT|FAIL|FATAL IDS 2 id$0..9 id$0..9 $_|RETRYCOUNT_3 $_|FORCE}
    xclaim: {call: [write, $value], value: XCLAIM stream1 g$1..2 c$1..2 $0|500 id$0..9 $_|FORCE|JUSTID}
    xautoclaim: {call: [write, $value], value: XAUTOCLAIM stream1 g$1..2 c$1..2 $0|500 0 COUNT 2 $_|JUSTID}
    xgroup: {call: [write, $value], value: XGROUP $SETID_stream1_g1_id5|DELCONSUMER_stream1_g1_c1|DESTROY_stream1_g2|CREATE_stream1_g2_0}
    xcfgset: {call: [write, $value], value: XCFGSET stream1 IDMP-DURATION $2|100 IDMP-MAXSIZE $2|100}
    copy: {call: [write, $value], value: COPY $hash1_hash2|array1_array2|stream1_stream2|zset1_zset2 REPLACE}
    rename: {call: [write, $value], value: RENAME $hash2_hash1|array2_array1|vectors2_vectors1|string2_string1}
    pexpire: {call: [write, $value], value: PEXPIRE $string2|hash2|list2|set2|zset2|array2|vectors2|stream2 $100|3000|500000 $_|NX|GT|LT}
    snapshot: {call: [administer, $value], value: $primary|replica $BGREWRITEAOF|BGREWRITEAOF|BGSAVE}
    configure: {call: [administer, $value], value: $primary|replica CONFIG SET $repl-diskless-sync_yes|repl-diskless-sync_no|repl-diskless-load_swapdb}
    changed: {call: changed, read-only: true, at-end: only}
    diverged: {call: diverged, read-only: true, at-end: also}
  check: {none: [changed, diverged]}
  recovery-limit: 10 s
faults:
  kill: [primary, replica]
  power-failure: [primary, replica]
  rolling-restart: [primary, replica]
  pause: [primary, replica]
  partition: replica -> primary
  reset: replica -> primary
options: {concurrency: 2, rate: 40, time-limit: 15, nemesis-interval: 3}
