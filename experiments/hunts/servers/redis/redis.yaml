# Redis replicates asynchronously, so it may lose acknowledged writes. ../lost-writes quotes its documentation.
question: Does Redis with Sentinel keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  redis:
    command: [/usr/bin/python3, sentinel/redis_sentinel.py, --wait, "1", --appendfsync, always]
    count: 3
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
