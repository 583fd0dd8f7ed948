# Every server accepts writes, and replicates them to the others asynchronously. The application runs inside the server.
question: Does Tarantool keep what it has acknowledged, while its network is partitioned and its servers are killed?

services:
  db: {command: [tarantool, numbers.lua, $STORAGE, $NODE], count: 3}
workload:
  ready: GET /numbers
  requests:
    add: {value: $unique, http: POST /numbers/$value}
    read: {at-end: only, read-only: true, http: GET /numbers, reply: {value: [int]}}
  check: set-full
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3}
