# Clients add numbers. When all faults are over, they read: does the server still have what it has acknowledged?
workload:
  requests:
    add:
      value: $unique
      send: {type: add, element: $value}
      reply: {type: add_ok}
    read:
      at-end: only
      read-only: true
      send: {type: read}
      reply: {value: [int]}
  check: set-full
