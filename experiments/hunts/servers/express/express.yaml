# Two instances of the application share one database. Clients speak HTTP with the application.
question: Does the stock count every delivery, while the network is partitioned and the nodes are killed?

services:
  db: {use: postgres, env: {SCHEMA: schema.sql}}
  app: {command: [node, shop.js], count: 2, serves-clients: true}
workload:
  ready: GET /health
  requests:
    read: {read-only: true, http: GET /stock, reply: {value: int}, at-end: also}
    add: {value: $1..5, http: POST /stock, send: {delta: $value}}
  check: counter
faults: {partition: all, kill: all}
options: {rate: 5, time-limit: 15, nemesis-interval: 3}
