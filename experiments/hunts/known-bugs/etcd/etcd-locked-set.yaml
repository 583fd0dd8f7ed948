# Each client reads, changes and writes a set while it holds etcd's lock. With "compare: lock", the write is a transaction
# that also checks that the client still holds the lock.
question: Does etcd's lock protect a set from lost updates?

workload: ../../servers/python/acknowledged.yaml
node: {command: [/usr/bin/python3, ../../servers/etcd/adapters/etcd-lock.py], cwd: .}
options: {node-count: 3, concurrency: 1n, rate: 5, time-limit: 20, nemesis: "partition,kill,pause", nemesis-interval: 4,
          network: isolated}
matrix: {args.compare: [nothing, lock]}
