# Clients enqueue numbers. When all faults are over, they drain the queue: does each confirmed number come out?
workload:
  requests:
    enqueue: {value: $unique, call: [enqueue, $value]}
    drain: {at-end: only, call: drain}
  check: total-queue
