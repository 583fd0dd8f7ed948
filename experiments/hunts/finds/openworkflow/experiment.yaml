# "Workflows are never stuck if a worker crashes", and "when the child finishes, the parent automatically resumes":
# https://github.com/openworkflowdev/openworkflow/tree/46dcc85/apps/docs/docs (workers.mdx and child-workflows.mdx)
question: Does OpenWorkflow complete each workflow that has a child, even if workers crash?

services:
  db: {use: postgres}
  starter: {command: [node, starter.mjs]}
  worker: {command: [node, worker.mjs]}
workload:
  client: starter
  requests:
    start: {value: $unique, call: [start, $value]}
    completed: {read-only: true, at-end: only, call: completed}
  check: {set: {add: start, read: completed}}
  recovery-limit: 60 s  # two leases
faults: {kill: worker}
options: {concurrency: 2, rate: 3, time-limit: 6, latency: 10, nemesis-interval: 1}
