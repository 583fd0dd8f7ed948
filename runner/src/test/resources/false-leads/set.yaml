workload:
  requests:
    read: {read-only: true, at-end: also, send: {type: read}, reply: {value: any}}
    add: {value: $unique, send: {type: add, element: $value}}
  check: set-full
