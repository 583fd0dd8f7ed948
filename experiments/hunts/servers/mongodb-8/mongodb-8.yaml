# A replica set, whose clients write with the concern "majority". With args: {w: 1}, a partition can lose their writes.
question: Does MongoDB keep what it has acknowledged, while its network is partitioned and its servers are killed?

workload: ../python/acknowledged.yaml
node:
  command: [/usr/bin/python3, ../mongodb-7/replica_set.py]
  cwd: .
  env: {PYTHONPATH: ../python, PYTHONDONTWRITEBYTECODE: 1}
options: {node-count: 3, rate: 5, time-limit: 15, nemesis: "partition,kill", nemesis-interval: 3, network: isolated}
