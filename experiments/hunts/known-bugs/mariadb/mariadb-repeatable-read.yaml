# At the level REPEATABLE READ, a transaction reads from one snapshot. With innodb_snapshot_isolation, MariaDB also aborts a
# transaction that writes a row which another one has changed since that snapshot.
question: Do MariaDB's transactions at the level REPEATABLE READ have snapshot isolation?

workload: txn-list-append
node:
  command: [/usr/bin/python3, mariadb_lists.py]
  cwd: .
  env: {PYTHONPATH: ../../servers/python, PYTHONDONTWRITEBYTECODE: 1}
  user: nobody
options: {node-count: 1, concurrency: 5, rate: 50, time-limit: 10, consistency-models: snapshot-isolation,
          nemesis: "kill,pause", nemesis-interval: 5, network: isolated}
matrix: {args.snapshot-isolation: ["off", "on"]}
