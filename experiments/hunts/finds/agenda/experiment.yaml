# After several debounced saves, a job "executes once with the last change's data". every() "will only create one job in
# the database, even if that line is run multiple times": https://github.com/agenda/agenda/blob/f9437cc/README.md
# All settings are the defaults.
question: Does Agenda run a debounced job with its last data, and keep one copy of a recurring job?

services:
  redis: {use: redis}
  app: {command: [node, app.mjs], count: 2, serves-clients: true}
workload:
  keys: 3
  requests:
    change: {value: $unique, call: [change, $key, $value]}
    indexed: {read-only: true, at-end: only, call: [indexed, $key]}
    every: {call: [every, $key]}
    copies: {read-only: true, at-end: only, call: [copies, $key]}
  check:
    - convergence: {write: change, read: indexed}
    - none: {write: every, read: copies}
  recovery-limit: 15 s  # three scans for due jobs
options: {concurrency: 2, rate: 10, time-limit: 3, latency: 2}
