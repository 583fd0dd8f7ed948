# `sync -wait` "blocks until both WAL-to-LTX conversion and LTX-to-remote replication complete", so a restore that follows it
# must give the application's database: https://litestream.io/reference/sync/
question: Does a database that Litestream restores have all the writes that it has replicated?

services:
  app:
    command: [/usr/bin/python3, -S, -B, litestream_app.py]
    env: {GOGC: 400}
    files:
      # The intervals and thresholds are small, so that a short test has checkpoints, compactions and expired files.
      litestream.yml: |
        socket: {enabled: true, path: /run/litestream.sock}
        levels: [{interval: 2s}, {interval: 5s}]
        snapshot: {interval: 10s, retention: 20s}
        l0-retention: 5s
        l0-retention-check-interval: 2s
        dbs:
          - path: $STORAGE/app.db
            checkpoint-interval: 5s
            min-checkpoint-page-count: 20
            truncate-page-n: 100
            replica: {path: $STORAGE/replica}
workload:
  requests:
    write: {value: [$0..7, $unique], call: [execute, "UPDATE rows SET value = ?2 WHERE id = ?1", $value.0, $value.1], weight: 30}
    resize: {value: [$0..7, $3000..30000], call: [execute, "UPDATE rows SET padding = zeroblob(?2) WHERE id = ?1", $value.0, $value.1], weight: 3}
    vacuum: {call: [execute, VACUUM]}
    reconnect: {call: reconnect, weight: 6}
    sync: {call: sync, weight: 6}
    suspend: {value: $0..800, call: [suspend, $value], weight: 3}
    restart: {value: $upgrade|reset|snapshot, call: [restart, $value]}
    recover: {call: recover}
    restore: {read-only: true, at-end: also, call: restore, weight: 3}
    follow: {read-only: true, at-end: also, call: follow, weight: 2}
    add: {value: $unique, call: [add, $value], weight: 3}
    read: {read-only: true, at-end: only, call: read}
  check:
    - set
    - none: {read: [restore, follow], write: [write, resize, vacuum, reconnect, sync, suspend, restart, recover]}
  timeout: 20 s
  recovery-limit: 30 s
faults: {kill: app, power-failure: app, pause: app, disk-slow: app}
options: {concurrency: 3, rate: 20, time-limit: 15, nemesis-interval: 4, network: isolated, startup-timeout: 60}
timeout: 60 min
