# etcd promises durability and strict serializability for its key-value API, and a member recovers from a crash by itself.
# By default, a member takes a snapshot after 100,000 entries, which no test would reach.
question: Is an etcd cluster with three members linearizable?

services:
  etcd:
    count: 3
    command: [etcd, --name, $NODE, --data-dir, $STORAGE/etcd, --snapshot-count, "10",
              --initial-cluster, "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380",
              --listen-peer-urls, "http://$ADDRESS:2380", --initial-advertise-peer-urls, "http://$NODE:2380",
              --listen-client-urls, "http://$ADDRESS:2379", --advertise-client-urls, "http://$ADDRESS:2379"]
workload:
  port: 2379
  ready: GET /health
  timeout: 1 s
  keys: 5
  requests:
    read:
      read-only: true
      at-end: also
      http: POST /v3/kv/range
      send: {key: $key.to-base64}
      result: $reply.kvs.0.value.from-base64
    write:
      value: $unique
      http: POST /v3/kv/put
      send: {key: $key.to-base64, value: $value.to-base64}
  check: {linearizable: register}
faults: {partition: all, kill: all, pause: all, power-failure: all}
options: {concurrency: 2n, rate: 15, time-limit: 20, nemesis-interval: 4, leader-log: became leader at term}
