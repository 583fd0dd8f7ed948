# The README says that the watchdog renews a lock, "so that you don't have to worry about predicting the holding time":
# https://github.com/smilecc/node-redisson/blob/v1.0.4/README.md#why-node-redisson
question: Does the watchdog of node-redisson keep a lock for as long as its holder works?

services:
  redis: {use: redis}
  app: {command: [node, locks.mjs]}
workload:
  client: app
  requests:
    acquire: {call: acquire}
    release: {after: acquire, call: release}
  check: lock
options: {concurrency: 4, rate: 20, time-limit: 30, latency: 20}
