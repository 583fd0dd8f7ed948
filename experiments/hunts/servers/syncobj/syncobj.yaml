# PySyncObj is a library that replicates Python objects with Raft, so the node is the server.
question: Does PySyncObj keep what it has acknowledged, while its network is partitioned and its nodes are killed?

services:
  replica:
    command: [/usr/bin/python3, -B, replicated_set.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
