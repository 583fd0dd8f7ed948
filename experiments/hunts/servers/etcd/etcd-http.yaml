# Needs etcd, such as Debian's package etcd-server. etcd promises that its key-value API is strictly serializable:
# https://etcd.io/docs/v3.5/learning/api_guarantees/
# The faults are so frequent that some seeds leave etcd no time to respond. Such a test proves nothing, and is no
# violation.
question: Is etcd linearizable, as its clients with HTTP see it?

services:
  etcd:
    command: [etcd, --name, $NODE, --data-dir, $STORAGE/etcd,
              --initial-cluster, "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380",
              --listen-peer-urls, "http://$ADDRESS:2380", --initial-advertise-peer-urls, "http://$NODE:2380",
              --listen-client-urls, "http://$ADDRESS:2379", --advertise-client-urls, "http://$ADDRESS:2379"]
    count: 3
workload:
  port: 2379
  ready: GET /health
  keys: 5
  requests:
    read:
      read-only: true
      http: POST /v3/kv/range
      send: {key: $key.to-base64}
      result: $reply.kvs.0.value.from-base64
    write:
      value: $0..9
      http: POST /v3/kv/put
      send: {key: $key.to-base64, value: $value.to-base64}
  check: {linearizable: register}
faults: {partition: all, kill: all, reset: all}
options: {concurrency: 2n, rate: 30, time-limit: 6, nemesis-interval: 1}
