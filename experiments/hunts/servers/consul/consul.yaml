# Clients speak HTTP with Consul, and ask for consistent reads.
question: Is Consul's key-value store linearizable while its network is partitioned and its servers are killed?

services:
  consul:
    command: [consul, agent, -server, -node, $NODE, -bind, $ADDRESS, -client, $ADDRESS, -data-dir, $STORAGE,
              -bootstrap-expect, "3", -retry-join, consul-1, -retry-join, consul-2, -retry-join, consul-3,
              -hcl, "disable_update_check = true", -hcl, "performance { raft_multiplier = 1 }"]
    count: 3
workload:
  port: 8500
  ready: GET /v1/catalog/nodes
  keys: 5
  requests:
    read: {read-only: true, http: "GET /v1/kv/$key?raw&consistent", reply: {value: any}, absent: 404}
    write: {value: $0..9, http: PUT /v1/kv/$key, send: {value: $value}}
  check: {linearizable: register}
faults: {partition: all, kill: all}
options: {concurrency: 2n, rate: 10, time-limit: 15, nemesis-interval: 3}
