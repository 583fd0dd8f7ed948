# Workers share a study through a storage. With heartbeats, the trial of a killed worker fails, and is retried:
# https://optuna.readthedocs.io/en/stable/faq.html
question: Do Optuna's workers complete each enqueued trial once, even if they are killed?

services:
  db: {use: postgres}
  worker: {command: [python3, -B, optuna_worker.py], env: {OPENBLAS_NUM_THREADS: 1}, serves-clients: true}
workload:
  requests:
    enqueue: {value: $unique, call: [enqueue, $value]}
    optimize: {call: optimize}
    finish: {read-only: true, at-end: only, timeout: 60 s, call: finish}  # It is the final read, and safe to repeat.
  check: {once: {request: enqueue, effects: finish}}
  recovery-limit: 12 s  # three grace periods
faults: {kill: worker}
options: {concurrency: 1, rate: 4, time-limit: 5, latency: 2, nemesis-interval: 1, network: isolated}
timeout: 60 min
