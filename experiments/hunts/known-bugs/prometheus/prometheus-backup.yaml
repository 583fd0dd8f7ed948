# Prometheus recommends snapshots for backups, and a snapshot has all current data. Each number is the value of a sample. The
# server refuses a sample that is older than its newest one by more than WINDOW. It does not sync each write, so the
# experiment injects no power failures.
question: Does a snapshot of Prometheus have the samples that the server has acknowledged?

services:
  db: {command: [sh, start.sh], ready: {port: 9090, http: GET /-/ready}}
  sender: {command: [/usr/bin/python3, -B, sender.py], env: {PYTHONPATH: ../../servers/python}}
workload:
  client: sender
  recovery-limit: 10 s
  requests:
    add: {value: $unique, call: [add, $value]}
    read: {at-end: only, read-only: true, call: read}
  check: set-full
faults: {partition: sender -> db, kill: db, pause: db}
options: {concurrency: 2, rate: 5, time-limit: 15, nemesis-interval: 3}
matrix: {args.db.env.WINDOW: [10m, 0s]}
