# The protocol promises that "once written and acknowledged, bytes persist", and that "once closed, a stream cannot be
# reopened": https://github.com/durable-streams/durable-streams/blob/82f9963a/PROTOCOL.md#4-stream-model
question: Does the file-backed server of Durable Streams keep its entries, and keep closed streams closed?

services:
  server: {command: [node, server.mjs, $ADDRESS, $STORAGE]}
workload:
  port: 4437
  keys: 2
  requests:
    create: {value: first-$unique, http: PUT /s$key, send: [$value], ok: 201, refused: [200, 409], weight: 2}
    append: {value: entry-$unique, http: POST /s$key, send: [$value], refused: [404, 409], weight: 3}
    read: {read-only: true, at-end: only, http: "GET /s$key?offset=-1", reply: [text], refused: 404}
    close: {value: "true", http: POST /s$key, headers: {Stream-Closed: $value}, refused: 404}
    # An append of no entries always fails, but with 409 only if the stream is closed.
    is-closed: {read-only: true, at-end: also, http: POST /s$key, send: [], ok: 409, result: $headers.Stream-Closed, absent: [400, 404]}
  check:
    - append-only: {append: [create, append]}
    - linearizable: {model: register, write: close, read: is-closed}
  recovery-limit: 1 s
faults: {kill: server, disk-slow: server}
options: {concurrency: 4, rate: 100, time-limit: 3, latency: 2, nemesis-interval: 3, max-writes-per-key: 4}
