# This is the part of experiment.yaml about idempotent XADD, whose failures are much quicker to shrink.
question: Does a stream with idempotent producers read the same after a restart, and on a replica?

services:
  primary: {command: [redis-server, redis.conf, --dir, $STORAGE], ready: 6379}
  replica: {command: [redis-server, redis.conf, --dir, $STORAGE, --replicaof, primary, "6379"], ready: 6379}
  adapter: {command: [/usr/bin/python3, -BS, redis_types.py]}
workload:
  client: adapter
  setup: {call: [write, XGROUP CREATE stream1 g1 0 MKSTREAM; XCFGSET stream1 IDMP-DURATION 2]}
  requests:  # resp_copies.py explains the notation.
    xadd: {call: [write, $value], value: XADD stream1 $_|IDMPAUTO_p|IDMP_q_1 * n $1..99, weight: 5}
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
options: {concurrency: 2, rate: 4, time-limit: 15, nemesis-interval: 3}
