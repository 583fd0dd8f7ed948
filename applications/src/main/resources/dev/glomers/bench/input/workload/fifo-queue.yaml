# A queue that hands out its values in order, each once.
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
  check: {queue-once: {in-order: true}}
