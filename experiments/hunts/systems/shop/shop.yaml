# docs/application.md explains this experiment.
question: Does the shop keep its promises when a part of it fails?
compose: compose.yaml
services: {app: {serves-clients: true}}

faults:
  kill: [app, worker]
  pause: app
  reset: app -> db

workload:
  databases: {db: {password: secret}}
  mocks:
    payments:
      charge: {http: POST /charges, value: $body.order, same-for: $headers.idempotency-key, sometimes: [late, 503]}
  requests:
    restock: {value: $1..5, http: POST /stock, send: {delta: $value}}
    stock: {read-only: true, at-end: only, sql: db, query: SELECT n FROM stock}

    set-price: {value: $unique, http: PUT /price, send: {value: $value}}
    get-price: {read-only: true, at-end: also, http: GET /price, reply: {value: any}, weight: 2}

    pay: {value: $unique, http: POST /payments, send: {id: $value}}

    book: {value: $unique, http: POST /ledger, send: {id: $value}, weight: 2}
    ledger: {read-only: true, at-end: only, sql: db, query: SELECT id FROM ledger}

    reward: {value: $1..5, http: POST /points, send: {delta: $value}, refused: 409, weight: 2}
    points: {read-only: true, at-end: only, sql: db, query: SELECT n FROM points}

    order: {value: $unique, http: POST /orders, send: {id: $value}, weight: 2}
    orders: {read-only: true, at-end: only, sql: db, query: SELECT id FROM orders}
    events: {read-only: true, at-end: only, redis: cache, command: [SMEMBERS, events]}
  check:
    - counter: {add: restock, read: stock}
    - fresh: {write: set-price, read: get-price, within: 50 ms}
    - once: {request: pay, effects: charge}
    - once: {request: book, effects: ledger}
    - counter: {add: reward, read: points}
    - same: {request: order, first: orders, second: events}
  # The worker publishes twice a second, so what is missing after this time is lost.
  recovery-limit: 20 s

options:
  rate: 50
  concurrency: 16
  time-limit: 10
  latency: 20
  latency-dist: exponential
  nemesis-interval: 1.2
