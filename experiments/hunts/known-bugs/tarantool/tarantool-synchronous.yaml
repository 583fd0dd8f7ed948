# A transaction on a synchronous space commits once a majority has it, and is otherwise rolled back. This release has no
# elections, so db-1 always leads. Replicas may lag, so the check allows stale reads.
question: Does a synchronous space of Tarantool show exactly the committed writes?

services:
  db: {command: [tarantool, numbers.lua, $STORAGE, $NODE, "$NODES(db):3301"], count: 5}
workload:
  ready: GET /numbers
  requests:
    add: {value: $unique, http: POST /numbers/$value, refused: 409}
    read: {read-only: true, at-end: also, http: GET /numbers, reply: [int]}
  check: set-full
faults: {partition: db, kill: db, pause: db}
options: {concurrency: 2n, rate: 15, time-limit: 20, nemesis-interval: 4}
