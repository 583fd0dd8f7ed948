# Each number is an entry. Every server accepts writes, and the others copy them asynchronously with syncrepl.
question: Does OpenLDAP keep what it has acknowledged, while its network is partitioned and its servers are killed?

workload: ../python/acknowledged.yaml
node:
  command: [/usr/bin/python3, openldap_node.py]
  cwd: .
  env: {PYTHONPATH: ../python, PYTHONDONTWRITEBYTECODE: 1}
options: {node-count: 3, rate: 5, time-limit: 15, nemesis: "partition,kill", nemesis-interval: 3, network: isolated}
