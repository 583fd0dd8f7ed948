# A queue that hands out each value once, in any order. At the end, each client takes all that is left.
workload:
  requests:
    enqueue:
      value: $unique
      send: {type: enqueue, value: $value}
      reply: {type: enqueue_ok}
    dequeue:
      send: {type: dequeue}
      reply: {type: dequeue_ok, value: int}
    drain:
      at-end: only
      send: {type: drain}
      reply: {type: drain_ok, values: [int]}
  check: queue-once
