# etcd's guide to maintenance asks for regular compaction and defragmentation, which must not change the current keys. The
# members compact after a second, and not after hours, so that a test reaches it.
question: Does an etcd cluster keep its puts and deletions during routine maintenance?

services:
  etcd:
    count: 3
    command: [etcd, --name, $NODE, --data-dir, $STORAGE/etcd, --auto-compaction-retention, 1s,
              --initial-cluster, "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380",
              --listen-peer-urls, "http://$ADDRESS:2380", --initial-advertise-peer-urls, "http://$NODE:2380",
              --listen-client-urls, "http://$ADDRESS:2379", --advertise-client-urls, "http://$ADDRESS:2379"]
workload:
  port: 2379
  ready: GET /health
  timeout: 1 s
  recovery-limit: 30 s
  requests:
    add: {weight: 5, value: $0..49, http: POST /v3/kv/put, send: {key: $value.to-base64}}
    remove: {weight: 5, value: $0..49, http: POST /v3/kv/deleterange, send: {key: $value.to-base64}}
    defragment: {http: POST /v3/maintenance/defragment, send: {}}
    read:
      at-end: only
      read-only: true
      http: POST /v3/kv/range
      send: {key: AA==, range_end: AA==}  # all keys
      result: $reply.kvs.*.key.from-base64
  check: set-with-removal
faults: {partition: all, kill: all, pause: all, power-failure: all}
options: {concurrency: 2n, rate: 15, time-limit: 20, nemesis-interval: 4, leader-log: became leader at term}
