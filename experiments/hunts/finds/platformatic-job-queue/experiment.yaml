# The queue promises "at-least-once delivery", and that its Reaper "automatically recovers jobs from crashed workers":
# https://github.com/platformatic/job-queue/blob/v0.5.0/DESIGN.md and README.md. All settings are the defaults.
question: Does @platformatic/job-queue run each accepted job, even if workers crash?

services:
  redis: {use: redis}
  producer: {command: [node, producer.mjs]}
  worker: {command: [node, worker.mjs]}
workload:
  client: producer
  requests:
    enqueue: {value: $unique, call: [enqueue, $value]}
    done: {read-only: true, at-end: only, call: done}
  check: {set: {add: enqueue, read: done}}
  recovery-limit: 90 s  # three visibility timeouts
faults: {kill: worker}
options: {concurrency: 2, rate: 10, time-limit: 10, latency: 2, nemesis-interval: 1}
