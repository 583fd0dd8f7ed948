# ZooKeeper syncs a write to its log before it acknowledges it, and recovers from a crash by itself.
question: Does a standalone ZooKeeper server keep the znodes that it has acknowledged?

services:
  server: {command: [sh, start-standalone.sh], cwd: ../../known-bugs/zookeeper, ready: {log: installed}}
  adapter: {command: [/usr/bin/python3, -B, znodes.py], cwd: ../../known-bugs/zookeeper, env: {PYTHONPATH: ../../servers/python}}
workload:
  client: adapter
  requests:
    add: {value: $unique, call: [add, $value]}
    read: {at-end: only, read-only: true, call: read}
  check: set-full
faults: {kill: server, pause: server, power-failure: server}
options: {concurrency: 4, rate: 10, time-limit: 15, nemesis-interval: 3}
