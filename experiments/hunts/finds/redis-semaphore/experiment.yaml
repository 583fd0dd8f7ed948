# The README calls RedlockMutex and RedlockSemaphore the distributed versions of its locks, by the Redlock algorithm, and
# says that a semaphore of 5 has "maximum 5 simultaneously executions":
# https://github.com/swarthy/redis-semaphore/blob/v5.7.0/README.md#redlockmutex
question: Do the Redlock locks of redis-semaphore limit their holders, even if one of three servers fails?

services:
  redis-a: {use: redis}
  redis-b: {use: redis}
  redis-c: {use: redis}
  app: {command: [node, locks.mjs], count: 3}
workload:
  client: app
  timeout: 60 s
  requests:
    acquire: {call: [acquire, mutex]}
    release: {after: acquire, call: release}
    enter: {value: 1, call: [acquire, semaphore]}
    leave: {after: enter, value: -1, call: release}
  check: [lock, {counter: {add: [enter, leave], at-most: 2}}]
cases:
  # Redlock tolerates the failure of a minority. A server that restarts without its data is outside that claim.
  - name: faults
    faults: {pause: redis-c, partition: redis-c}
    options: {concurrency: 6, rate: 10, time-limit: 20, latency: 2, nemesis-interval: 4}
  - name: healthy
    options: {concurrency: 9, rate: 100, time-limit: 8, latency: 10, latency-dist: exponential}
