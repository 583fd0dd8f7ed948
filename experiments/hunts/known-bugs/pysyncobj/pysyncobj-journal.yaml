# PySyncObj replicates Python objects with Raft, and its journal lets them survive restarts. Elections begin after 0.4 to 1.4 s.
question: Does PySyncObj keep what it has acknowledged?

services:
  replica:
    command: [/usr/bin/python3, -B, ../../servers/syncobj/replicated_set.py]
    count: 3
    env: {PYTHONPATH: ../../servers/python}
workload: ../../servers/python/acknowledged.yaml
faults: {partition: replica, kill: replica, pause: replica}
options: {concurrency: 2n, rate: 15, time-limit: 20, nemesis-interval: 3, network: isolated}
