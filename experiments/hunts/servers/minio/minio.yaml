# Each number is an object, which MinIO spreads over the three nodes with an erasure code.
question: Does MinIO keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  minio:
    command: [/usr/bin/python3, -B, minio_node.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
