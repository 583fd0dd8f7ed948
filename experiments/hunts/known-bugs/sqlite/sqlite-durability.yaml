# SQLite promises that a committed transaction survives a power failure.
question: Does SQLite in WAL mode keep what it has committed?

workload: ../../servers/python/acknowledged.yaml
node:
  command: [/usr/bin/python3, sqlite_numbers.py]
  cwd: .
  env: {PYTHONPATH: ../../crash-recovery, PYTHONDONTWRITEBYTECODE: 1}
options: {node-count: 1, concurrency: 10, rate: 10, time-limit: 10, nemesis: "kill,pause,power-failure",
          nemesis-interval: 2, network: isolated}
matrix: {args.synchronous: [normal, full]}
