# The clients of a replica set write with the concern w.
question: Does MongoDB keep what it has acknowledged when its primary changes?

workload: ../../servers/python/acknowledged.yaml
node:
  command: [/usr/bin/python3, ../../servers/mongodb-7/replica_set.py]
  cwd: .
  env: {PYTHONPATH: ../../servers/python, PYTHONDONTWRITEBYTECODE: 1}
options: {node-count: 3, rate: 5, time-limit: 20, nemesis: "partition,kill,pause", nemesis-interval: 4, network: isolated,
          leader-log: Transition to primary complete}
matrix: {args.w: [1, majority]}
