# etcd promises durability and strict serializability for its key-value API, whatever the size of the cluster.
question: Is an etcd cluster with one member linearizable?

node:
  command: [etcd, --name, $NODE, --data-dir, $STORAGE/etcd, --initial-cluster, "n0=http://n0:2380",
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
options: {node-count: 1, concurrency: 4, rate: 20, time-limit: 15, nemesis: "kill,pause,power-failure,disk-slow",
          nemesis-interval: 3}
