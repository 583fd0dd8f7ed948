# First run `glomers library javascript > glomers.cjs` in this directory, as measurements/measure applications does.
question: Does Verdaccio keep each version that it has accepted?

services:
  verdaccio:
    command: [sh, -c, 'exec node "$$NODE_PATH/verdaccio/bin/verdaccio" --config $STORAGE/config.yaml --listen 0.0.0.0:4873']
    files:
      # Without uplinks, the registry calls nobody.
      config.yaml: |
        storage: $STORAGE/data
        auth: {htpasswd: {file: $STORAGE/htpasswd}}
        web: {enable: false}
        packages: {"**": {access: $$all, publish: $$all}}
        log: {type: stdout, format: pretty, level: warn}
    ready: {port: 4873, http: GET /-/ping}
  publisher: {command: [node, operations.js]}
workload:
  client: publisher
  requests:
    add: {value: 1.0.$unique, call: [publish, $value]}
    read: {read-only: true, at-end: only, call: versions}
  check: set
  server-errors: fail
options: {rate: 20, concurrency: 3, time-limit: 2, latency: 1}
seeds: [1]
