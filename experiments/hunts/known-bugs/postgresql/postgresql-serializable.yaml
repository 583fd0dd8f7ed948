# PostgreSQL promises that concurrent transactions at the level SERIALIZABLE have the effect of some serial order.
question: Are PostgreSQL's serializable transactions serializable?

workload: txn-list-append
node:
  command: [/usr/bin/python3, postgres_lists.py]
  cwd: .
  env: {PYTHONPATH: ../../servers/python, PYTHONDONTWRITEBYTECODE: 1}
  user: nobody
options: {node-count: 1, concurrency: 10, rate: 100, time-limit: 10, consistency-models: serializable,
          nemesis: "kill,pause", nemesis-interval: 5, network: isolated}
