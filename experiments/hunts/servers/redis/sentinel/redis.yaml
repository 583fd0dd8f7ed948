# Needs Debian's redis-server and python3-redis. ../../lost-writes quotes what its documentation promises.
# WAIT makes lost writes rare, but does not rule them out: one replica can acknowledge a write, and Sentinel can then
# promote the other replica, which is still behind after a partition. Use glomers hunt to find such a case.
question: Does Redis keep what it has acknowledged, when Sentinel replaces a master that is cut off?

workload: ../../python/acknowledged.yaml
node: ./redis_sentinel.py
options: {node-count: 3, rate: 10, time-limit: 10, nemesis: partition, nemesis-interval: 3}
matrix: {args.wait: [0, 1]}
