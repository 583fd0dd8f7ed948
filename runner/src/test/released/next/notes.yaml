question: Do notes survive a deployment?
services:
  app: {command: [./notes.py], env: {STORAGE: $STORAGE}, ready: GET /form, serves-clients: true}
faults: {rolling-restart: app}
workload:
  login:
    - {http: GET /form, capture: {nonce: $html.nonce}}
    - {http: POST /login, send: {nonce: $nonce}, capture: {token: $headers.X-Token, guard: $cookies.guard}}
  headers: {X-Token: $token, X-Guard: $guard}
  setup: [login, {http: POST /books, send: {name: first}, capture: {book: $reply.id}}]
  requests:
    create: {value: note-$unique, http: POST /books/$book/notes, send: {title: $value}, result: $reply.id}
    read: {after: create, read-only: true, http: GET /books/$book/notes/$create, result: $reply.title, absent: 404}
    delete: {after: read, http: DELETE /books/$book/notes/$create}
    list: {read-only: true, at-end: only, http: GET /books/$book/notes, result: $reply.*.title}
  check: crud
  server-errors: fail
  recovery-limit: 15 s
options: {rate: 15, concurrency: 2, time-limit: 3, latency: 2 ms, nemesis-warmup: 1, nemesis-interval: 500 ms}
matrix: {args.app.env.SAVE: [now, late, twice]}
