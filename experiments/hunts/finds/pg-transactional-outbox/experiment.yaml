# The inbox lets you "process each message exactly once", because it "uses a transaction to store all the service-relevant
# data and mark the inbox message [...] as processed": https://github.com/Zehelein/pg-transactional-outbox/blob/aac88ba/lib/README.md
question: Does the handler of an inbox message take effect exactly once, even if the database is slow to answer?

services:
  db: {use: postgres}
  receiver: {command: [node, receiver.mjs], ready: {log: created the tables}}
  listener: {command: [node, listener.mjs], restart: on-failure}  # A timeout can crash it.
workload:
  client: receiver
  requests:
    receive: {value: $unique, call: [receive, $value]}
    orders: {read-only: true, at-end: only, call: [rows, orders]}
    shipments: {read-only: true, at-end: only, call: [rows, shipments]}
  check:
    - once: {request: receive, effects: orders}
    - once: {request: receive, effects: shipments}
  recovery-limit: 60 s  # The listener handles only about ten messages a second.
faults: {partition: listener -> db}
options: {concurrency: 2, rate: 10, time-limit: 6, latency: 10, nemesis-interval: 1.5}
