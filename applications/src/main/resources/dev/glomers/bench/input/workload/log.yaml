# A log that only grows. Clients send each request twice: it adds one entry, and gets the same place.
workload:
  requests:
    append:
      twice: true
      value: $unique
      send: {type: log, entry: $value}
      reply: {type: log_ok, place: int}
    read:
      at-end: also
      read-only: true
      send: {type: read}
      reply: {type: read_ok, entries: [int]}
  check: [append-only, idempotent]
