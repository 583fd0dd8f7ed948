question: Does the service keep the writes that it has acknowledged?
# Glomers fills in the address of each node and those of its peers. Clients connect to port 8080 by default.
node: {command: [./kv.py, $ADDRESS, $PEERS]}
workload:
  keys: 2
  requests:
    read: {read-only: true, http: GET /items/$key, reply: {value: any}}
    write: {value: $0..9, http: PUT /items/$key, send: {value: $value}}
  check: {linearizable: register}
# Five requests a second for ten seconds. The nemesis, which injects the faults, acts about every three seconds.
options: {node-count: 3, rate: 5, time-limit: 10, nemesis-interval: 3}
# Each value gives one test.
matrix:
  nemesis: [none, partition]
