# Consul's key-value store is replicated with Raft. The cases differ only in the consistency mode of their reads.
question: Is Consul's key-value store linearizable?

node:
  command: [consul, agent, -server, -node, $NODE, -bind, $ADDRESS, -client, $ADDRESS, -data-dir, $STORAGE,
            -bootstrap-expect, "3", -retry-join, n0, -retry-join, n1, -retry-join, n2,
            -hcl, "disable_update_check = true", -hcl, "performance { raft_multiplier = 1 }"]
x-read: &read {read-only: true, reply: {value: any}, absent: 404}
x-write: &write {value: $unique, http: PUT /v1/kv/$key, send: {value: $value}}
x-workload: &workload {port: 8500, ready: GET /v1/catalog/nodes, keys: 3, check: {linearizable: register}}
cases:
  - name: stale
    workload:
      <<: *workload
      requests: {write: *write, read: {<<: *read, http: "GET /v1/kv/$key?raw&stale"}}
  - name: consistent
    workload:
      <<: *workload
      requests: {write: *write, read: {<<: *read, http: "GET /v1/kv/$key?raw&consistent"}}
options: {node-count: 3, concurrency: 2n, rate: 15, time-limit: 20, nemesis: "partition,kill,pause", nemesis-interval: 4}
