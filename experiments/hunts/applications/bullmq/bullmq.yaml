# BullMQ repeats the job of a killed worker after up to a minute, so the final reads must wait that long.
question: Is each accepted job done, although workers are killed?

services:
  redis: {use: redis}
  api: {command: [node, api.js], serves-clients: true}
  worker: {command: [node, worker.js]}
faults: {kill: worker}
workload:
  port: 3000
  server-errors: fail
  mocks:
    mailer:
      sent: {http: POST /send, value: $body.id, same-for: $headers.idempotency-key}
  requests:
    mail: {value: $unique, http: POST /mails, send: {id: $value}}
  check: {once: {request: mail, effects: sent}}
options: {rate: 4, concurrency: 2, time-limit: 6, nemesis-interval: 2, latency: 2}
seeds: [1]
