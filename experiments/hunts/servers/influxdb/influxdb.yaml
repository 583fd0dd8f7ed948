# Each number is a point in the database of a single server.
question: Does InfluxDB keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  db:
    command: [influxd, run, -config, $STORAGE/influxdb.conf]
    files:
      influxdb.conf: |
        reporting-enabled = false
        reporting-disabled = true
        [meta]
        dir = "$STORAGE/meta"
        [data]
        dir = "$STORAGE/data"
        wal-dir = "$STORAGE/wal"
    ready: {port: 8086, http: GET /ping}
  adapter: {command: [/usr/bin/python3, -B, points.py], env: {PYTHONPATH: ../python}}
workload:
  client: adapter
  requests:
    add: {value: $unique, call: [add, $value]}
    read: {read-only: true, at-end: only, call: read}
  check: set-full
faults: {partition: adapter -> db, kill: db}
options: {concurrency: 2, rate: 5, time-limit: 15, nemesis-interval: 3}
