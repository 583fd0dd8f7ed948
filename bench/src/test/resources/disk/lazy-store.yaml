workload:
  port: 8080
  requests:
    add: {weight: 100, value: $unique, http: POST /add/$value}
    compact: {http: POST /compact}
    read: {weight: 10, read-only: true, at-end: also, http: GET /numbers, reply: [int]}
  check: set
  recovery-limit: 1 s
