# Needs etcd, such as Debian's package etcd-server. "etcd ensures durability and strict serializability for all KV api calls":
# https://etcd.io/docs/v3.5/learning/api_guarantees/
question: Is etcd linearizable while its network breaks, and its servers fail?

workload: lin-kv
node: {command: etcd/adapters/etcd.py, cwd: ../..}  # Docker mounts only cwd, and the node imports from python/.
options: {node-count: 3, concurrency: 4n, rate: 50, time-limit: 40, nemesis: "partition,kill,pause,reset",
          nemesis-interval: 3}
