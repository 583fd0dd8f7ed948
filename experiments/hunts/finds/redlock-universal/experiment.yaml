# The README says that using() "auto-extends", that a Redlock "survives node failures", and that its "locks are safe even
# if nodes crash": https://github.com/alexpota/redlock-universal/blob/v0.8.5/README.md#distributed-lock-redlock-algorithm
question: Does using() of redlock-universal keep its lock while one of three servers fails?

services:
  redis-a: {use: redis}
  redis-b: {use: redis}
  redis-c: {use: redis}
  app: {command: [node, locks.mjs]}
workload:
  client: app
  timeout: 2 min
  requests:
    acquire: {call: acquire}
    work: {after: acquire, value: $1..60, call: [work, $value]}  # seconds, up to twice the TTL
    release: {after: work, call: release}
  check: lock
faults: {pause: redis-c, partition: redis-c}
options: {concurrency: 3, rate: 1, time-limit: 150, latency: 2, nemesis-interval: 40}
