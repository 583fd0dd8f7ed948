question: Do notes survive one crash after another?
services:
  app:
    command: [sh, -c, test $ROLLING_RESTARTS = 0 && exec ./notes.py]
    env: {STORAGE: $STORAGE, SAVE: now}
    ready: GET /form
    serves-clients: true
faults: {kill: app}
workload: ./notes.yaml
options:
  rate: 30
  concurrency: 2
  time-limit: 3
  nemesis-interval: 1
  nemesis-timing: storm
  nemesis-avoid: crash:app:right-after:truncates notes.json.new
