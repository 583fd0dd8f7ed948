# Clients add numbers over HTTP. When all faults are over, they read: is each acknowledged number still there?
workload:
  ready: {within: 60 s}
  requests:
    add: {value: $unique, http: POST /numbers, send: $value, timeout: 1 s}
    read: {at-end: only, read-only: true, http: GET /numbers, reply: [int]}
  check: set-full
