# PostgreSQL promises that a committed row survives crashes and power failures. It may refuse to commit while its disk fails.
question: Does a single PostgreSQL server keep what it has committed?

workload:
  requests:
    add: {weight: 20, value: $unique, send: {type: add, element: $value}}
    checkpoint: {weight: 2, send: {type: checkpoint}}
    vacuum: {send: {type: vacuum}}
    read: {at-end: only, read-only: true, send: {type: read}, reply: {value: [int]}}
  check: set-full
node:
  command: [/usr/bin/python3, postgres_numbers.py]
  cwd: .
  env: {PYTHONPATH: ../../servers/python, PYTHONDONTWRITEBYTECODE: 1}
  user: nobody
options: {node-count: 1, concurrency: 10, rate: 10, time-limit: 20, nemesis: "kill,power-failure,disk-error,disk-full",
          nemesis-interval: 4, network: isolated}
