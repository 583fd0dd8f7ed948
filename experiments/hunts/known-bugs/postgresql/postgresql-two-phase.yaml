# A prepared transaction survives a crash, and can be committed afterwards. The clients abandon a transaction after an error,
# which blocks no other one, since each inserts a row of its own.
question: Does a single PostgreSQL server keep what it has committed in two phases?

services:
  db:
    use: postgres
    # The test begins with an installation that is durable.
    # A power failure can leave postmaster.pid empty, and PostgreSQL then refuses to start.
    command: [sh, -c, '[ -e "$STORAGE/data/postmaster.opts" ] || sync; rm -f "$STORAGE/data/postmaster.pid";
                       exec postgres -D "$STORAGE/data" -h "*" -k /tmp -c shared_buffers=16MB -c max_prepared_transactions=200']
  coordinator: {command: [/usr/bin/python3, -B, coordinator.py], env: {PYTHONPATH: ../../servers/python}}
workload:
  client: coordinator
  requests:
    add: {weight: 20, value: $unique, call: [add, $value]}
    checkpoint: {weight: 2, call: checkpoint}
    vacuum: {call: vacuum}
    read: {at-end: only, read-only: true, call: read}
  check: set-full
faults: {kill: db, pause: db, power-failure: db}
options: {concurrency: 10, rate: 10, time-limit: 20, nemesis-interval: 4}
