question: Does each outcome of two requests have a serial order?
services:
  db: {use: redis}
  app: {command: [./stock.py], ready: 8080, serves-clients: true}
init:
  only: [items]
  bodies: {POST /items: {count: 3}}
workload:
  port: 8080
  requests:
    item: {weight: 0, http: POST /items, send: {count: $2..4, label: $unique.to-letters}, capture: {id: $reply.id}}
    sell: {http: POST /items/$id/sell}
    get-item: {read-only: true, http: GET /items/$id}
  check: serial
options: {latency: 2 ms, time-limit: 5, date: 2028-02-29T12:00:00Z}
