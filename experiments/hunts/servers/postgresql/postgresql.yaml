# A commit waits for the standby, which takes over when it loses the primary. ../lost-writes has the details.
question: Does PostgreSQL keep what it has committed, while its network is partitioned and its servers are killed?

services:
  db: {command: [/usr/bin/python3, postgres.py], count: 2, user: nobody}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3, network: isolated}
