# The worker survives kills, pauses and partitions, but loses jobs in a deployment. With --fixed in its command, it does not.
question: Is each accepted job done, even if the workers are deployed in the meantime?

services:
  broker: {command: [/usr/bin/python3, broker.py], serves-clients: true}
  worker: {command: [/usr/bin/python3, worker.py], count: 2}

faults: {rolling-restart: worker}

workload:
  requests:
    submit: {value: $unique, http: POST /jobs, send: {ids: [$value]}}
    results: {read-only: true, at-end: only, http: GET /results, reply: [int]}
  check: {set: {add: submit, read: results}}

options: {rate: 5, time-limit: 10, latency: 5, nemesis-interval: 2}
