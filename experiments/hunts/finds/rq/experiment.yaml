# "Every job that doesn't execute successfully is stored" as failed, also if its worker was terminated, and a job with allow_failure
# runs whether its dependency "completes or fails": https://python-rq.org/docs/exceptions/ and https://python-rq.org/docs/
question: Does each job of RQ finish or fail in the end, even if workers crash?

services:
  redis: {command: [redis-server, --protected-mode, "no", --save, "", --hz, "1"], ready: 6379}
  worker: {command: [python, -B, rq_worker.py], count: 2}
  producer: {command: [python, -B, rq_producer.py]}
workload:
  client: producer
  requests:
    enqueue: {call: [enqueue, $value], value: {id: plain-$unique, failures: $0..1, ms: $0|20|300}, weight: 3}
    retry: {call: [retry, $value], value: {id: retried-$unique, failures: $1..3, interval: $0..1}}
    repeat: {call: [repeat, $value], value: {id: repeated-$unique, interval: $0..1}}
    schedule: {call: [schedule, $value], value: scheduled-$unique}
    depend: {call: [depend, $value], value: {id: child-$unique, parents: $1..2}, weight: 2}
    depend-in-bulk: {call: [depend_in_bulk, $value], value: {id: bulk-child-$unique, parents: $1..2}}
    requeue: {call: requeue}
    unfinished: {call: unfinished, read-only: true, at-end: only}
  check: {none: unfinished}
faults: {kill: worker, rolling-restart: worker}
options: {concurrency: 2, rate: 4, time-limit: 8, latency: 2, nemesis-interval: 3}
