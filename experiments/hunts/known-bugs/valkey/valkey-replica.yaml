# A replica reconnects by itself, and becomes an exact copy of its primary. The primary syncs each write before it replies.
# By default, it waits 5 s for more replicas before it sends a snapshot.
question: Does a replica of Valkey end up with all that its primary has acknowledged?

services:
  primary:
    command: [sh, -c, 'exec valkey-server --protected-mode no --dir "$STORAGE" --appendonly yes --appendfsync always
                       --repl-diskless-sync-delay "$$SYNC_DELAY"']
    ready: 6379
    serves-clients: true
  replica:
    command: [valkey-server, --protected-mode, "no", --dir, $STORAGE, --appendonly, "yes", --appendfsync, always,
              --replicaof, primary, "6379"]
    ready: 6379
workload:
  timeout: 1 s
  recovery-limit: 90 s  # A replica gives up a silent connection after a minute.
  requests:
    add: {value: $unique, redis: primary, command: [SADD, numbers, $value]}
    read: {at-end: only, read-only: true, redis: replica, command: [SMEMBERS, numbers]}
  check: set-full
faults: {partition: all, kill: all, pause: all, clock-jump: all}
options: {concurrency: 4, rate: 10, time-limit: 20, nemesis-interval: 4}
matrix: {args.primary.env.SYNC_DELAY: [5, 0]}
