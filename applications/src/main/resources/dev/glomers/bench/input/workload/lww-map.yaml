# A map in which the last write wins. All nodes agree in the end.
workload:
  requests:
    write:
      value: [$a|b|c|d|e, $unique]
      send: {type: write, key: $value.0, value: $value.1}
      reply: {type: write_ok}
    read:
      at-end: also
      read-only: true
      send: {type: read}
      reply: {type: read_ok, values: {key: int}}
  check: convergence
