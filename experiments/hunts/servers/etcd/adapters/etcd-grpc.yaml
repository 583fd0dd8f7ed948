# Needs etcd and gRPC for Python, such as Debian's packages etcd-server and python3-grpcio.
# etcd.yaml says what etcd's documentation promises.
question: Is etcd linearizable, as its clients with gRPC see it?

workload: lin-kv
node: {command: etcd/adapters/etcd-grpc.py, cwd: ../..}  # Docker mounts only cwd, and the node imports from python/.
options: {node-count: 3, concurrency: 2n, rate: 30, time-limit: 10, nemesis: partition, nemesis-interval: 3}
