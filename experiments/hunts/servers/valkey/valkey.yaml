# Each node has a primary, and a replica of another node's primary. Replication is asynchronous, so some seeds may lose
# acknowledged writes.
question: Does Valkey Cluster keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  valkey:
    command: [/usr/bin/python3, -B, valkey_cluster.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
