# A set with removal, in which an addition wins against a removal that has not seen it.
workload:
  requests:
    add:
      value: $0..19
      send: {type: add, element: $value}
      reply: {type: add_ok}
    remove:
      value: $0..19
      send: {type: remove, element: $value}
      reply: {type: remove_ok}
    read:
      at-end: also
      read-only: true
      send: {type: read}
      reply: {type: read_ok, value: [int]}
  check: set-with-removal
