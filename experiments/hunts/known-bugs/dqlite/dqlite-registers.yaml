# dqlite replicates SQLite with Raft, and sends each statement to the leader. Its makers' demo keeps keys and values in a table,
# and reports errors with the status 200. Elections begin after 3 to 6 s.
question: Is a table of dqlite linearizable?

services:
  # The demo exits if its first statement fails.
  db: {command: [sh, start.sh, $NODE, "$NODES(db):9000"], count: 3, restart: on-failure}
workload:
  keys: 3
  timeout: 1 s
  requests:
    write: {value: $unique, http: PUT /$key, send: {value: $value}, ok: {contains: done}}
    read: {read-only: true, at-end: also, http: GET /$key, reply: {value: int}, absent: {contains: no rows}}
  check: {linearizable: register}
faults: {partition: db, kill: db, pause: db}
options: {concurrency: 2n, rate: 15, time-limit: 40, nemesis-interval: 8}
