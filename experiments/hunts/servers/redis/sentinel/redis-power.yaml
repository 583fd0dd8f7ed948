# Needs Debian's redis-server and python3-redis. ../../lost-writes says what its documentation promises.
question: Does Redis keep what it has acknowledged, when its power fails?

workload: ../../python/acknowledged.yaml
node: ./redis_sentinel.py
options: {node-count: 1, concurrency: 5n, rate: 20, time-limit: 10, nemesis: "power-failure,kill", nemesis-interval: 2}
matrix: {args.appendfsync: [everysec, always]}
