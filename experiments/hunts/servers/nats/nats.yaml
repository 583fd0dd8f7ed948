# Each number is a message in a stream that has a replica on every node.
# Its elections take 4 to 9 s, so the faults are far apart, and the final reads are repeated.
question: Does JetStream keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  nats:
    command: [/usr/bin/python3, -B, jetstream.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload:
  recovery-limit: 1 min
  requests:
    add: {value: $unique, send: {type: add, element: $value}, reply: {type: add_ok}}
    read: {at-end: only, read-only: true, send: {type: read}, reply: {value: [int]}}
  check: set-full
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 24, nemesis-interval: 10, network: isolated}
