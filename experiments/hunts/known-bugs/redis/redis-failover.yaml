# Each node has a Redis server and a Sentinel. With "wait: 2", a write counts as acknowledged when WAIT has confirmed that
# both replicas have it.
question: Does Redis keep what it has acknowledged when Sentinel replaces the master?

workload: ../../servers/python/acknowledged.yaml
node: {command: [/usr/bin/python3, ../../servers/redis/sentinel/redis_sentinel.py], cwd: ., args: {appendfsync: always}}
options: {node-count: 3, rate: 5, time-limit: 20, nemesis: "partition,kill,pause", nemesis-interval: 4, network: isolated}
matrix: {args.wait: [0, 2]}
