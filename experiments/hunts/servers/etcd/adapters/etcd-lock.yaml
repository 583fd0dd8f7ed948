# Needs etcd, such as Debian's package etcd-server. ../../lost-writes says what its documentation promises.
question: Is a set that etcd's lock protects still right when the lock's holder is paused?

workload: ../../python/acknowledged.yaml
node: ./etcd-lock.py
options: {node-count: 3, concurrency: 1n, rate: 5, time-limit: 15, nemesis: pause, nemesis-interval: 4}
matrix: {args.compare: [nothing, lock]}
