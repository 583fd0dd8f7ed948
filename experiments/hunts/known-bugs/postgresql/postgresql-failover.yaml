# db-1 has the primary, and db-2 a synchronous standby that takes over when it loses the primary. The old primary can then
# no longer acknowledge a commit, so db-2 must have all rows. The clients of a standby get an error when they write.
# Each number fills a few pages.
question: Does PostgreSQL keep what it has committed, with a synchronous standby and routine maintenance?

services:
  db:
    count: 2
    user: nobody
    init: sh create-pair.sh "$NODE" "$STORAGE/data"
    command: [sh, start-pair.sh, $STORAGE/data]
    ready: {command: [pg_isready, -h, /tmp, -U, postgres]}
workload:
  timeout: 1 s
  setup: {sql: db-1, query: "CREATE TABLE numbers (number int, filler char(1000) DEFAULT '')"}
  requests:
    add: {weight: 20, value: $unique, sql: db, query: "INSERT INTO numbers SELECT $value::int FROM generate_series(1, 20)"}
    vacuum: {sql: db, query: VACUUM numbers}
    rewrite: {sql: db, query: VACUUM FULL numbers}
    checkpoint: {sql: db, query: CHECKPOINT}
    read: {at-end: only, read-only: true, sql: db-2, query: SELECT DISTINCT number FROM numbers}
  check: set-full
faults: {partition: all, kill: all, pause: all, power-failure: all}
options: {concurrency: 2n, rate: 10, time-limit: 20, nemesis-interval: 4}
matrix: {args.db.env.SYNCHRONOUS_COMMIT: [remote_write, "on"]}
