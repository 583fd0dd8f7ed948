# With appendfsync always, Redis syncs its append-only file before it replies. Redis supports any POSIX file system.
# With posix, even the fixed releases can fail to start after a power failure: ../README.md says why.
question: Does a single Redis server keep what it has acknowledged?

workload:
  requests:
    add: {weight: 20, value: $unique, send: {type: add, element: $value}}
    rewrite: {send: {type: rewrite}}
    read: {at-end: only, read-only: true, send: {type: read}, reply: {value: [int]}}
  check: set-full
node:
  command: [/usr/bin/python3, single_redis.py]
  cwd: .
  env: {PYTHONPATH: ../../servers/python, PYTHONDONTWRITEBYTECODE: 1}
options: {node-count: 1, concurrency: 10, rate: 10, time-limit: 10, nemesis: "kill,pause,power-failure",
          nemesis-interval: 2, network: isolated}
matrix: {args.appendfsync: [everysec, always], file-system: [ext4, posix]}
