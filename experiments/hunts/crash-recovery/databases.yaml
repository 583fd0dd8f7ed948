# Needs Debian's packages python3-lmdb, redis-server, etcd-server and postgresql. Each of these databases promises that a
# commit survives a power failure. measurements/measure power-failures runs this experiment until each has had 1,000 of them.
question: Do real databases keep what they have acknowledged when their power fails?

workload: ../servers/python/acknowledged.yaml
# A client waits for seconds if its request reaches a node that is down, so there are many clients.
options: {node-count: 1, concurrency: 200, rate: 40, time-limit: 60, nemesis: power-failure, nemesis-interval: 0.1}
timeout: 1h
cases:
  - name: sqlite-wal
    node: {command: ./sqlite_store.py, args: {journal: wal}}
  - name: sqlite-rollback-journal
    node: {command: ./sqlite_store.py, args: {journal: delete}}
  - name: lmdb
    node: {command: ./lmdb_store.py, args: {writes: pwrite}}
  - name: lmdb-writemap
    node: {command: ./lmdb_store.py, args: {writes: mmap}}
  - name: redis
    node: {command: ./server_store.py, args: {server: redis}}
  - name: etcd
    node: {command: ./server_store.py, args: {server: etcd}}
  - name: postgresql
    node: {command: ./server_store.py, args: {server: postgresql}}
