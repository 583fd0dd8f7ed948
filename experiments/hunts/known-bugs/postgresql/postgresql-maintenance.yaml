# PostgreSQL promises that maintenance can run beside any transaction, and does not change the result of a query. The
# experiment injects no crashes, because it has no coordinator that would resolve prepared transactions after one.
question: Does a query find each committed row after online maintenance?

workload:
  requests:
    add: {weight: 10, value: $unique, send: {type: add, element: $value}}
    add-in-two-phases: {weight: 10, value: $unique, send: {type: add_in_two_phases, element: $value}}
    checkpoint: {send: {type: checkpoint}}
    vacuum: {send: {type: vacuum}}
    reindex: {send: {type: reindex}}
    read: {at-end: also, read-only: true, send: {type: read}, reply: {value: [int]}}
  check: {set: {add: [add, add-in-two-phases]}}
node:
  command: [/usr/bin/python3, postgres_numbers.py]
  cwd: .
  env: {PYTHONPATH: ../../servers/python, PYTHONDONTWRITEBYTECODE: 1}
  user: nobody
options: {node-count: 1, concurrency: 10, rate: 20, time-limit: 10, nemesis: "pause,disk-slow", nemesis-interval: 4,
          network: isolated}
