# Each number is a retained message, which bridges copy between the brokers. A broker saves its messages once a second, so a
# kill can lose some that it has acknowledged.
question: Does Mosquitto keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  broker:
    command: [/usr/bin/python3, -B, mosquitto_node.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
