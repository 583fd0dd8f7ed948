# Every server accepts writes. A server that joins gets its data with rsync, which shell scripts of MariaDB start.
# After a majority was killed, Galera may wait for an operator, so with other seeds the final reads can fail.
question: Does Galera keep what it has committed, while its network is partitioned and its servers are killed?

services:
  db:
    command: [/usr/bin/python3, -B, mariadb_galera.py]
    count: 3
    env: {PYTHONPATH: ../python}
workload: ../python/acknowledged.yaml
faults: {partition: all, kill: all}
options: {rate: 2, time-limit: 24, nemesis-interval: 10, network: isolated}
