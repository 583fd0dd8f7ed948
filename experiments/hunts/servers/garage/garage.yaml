# Each number is an object with three replicas, of which two must acknowledge a write.
question: Does Garage keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  garage:
    command: [/usr/bin/python3, -B, garage_node.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
