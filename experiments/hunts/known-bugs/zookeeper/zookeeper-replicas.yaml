# ZooKeeper acknowledges a write when a quorum has synced it to its log, and all servers apply the same transactions. Each
# read follows a sync, so the final reads must also agree about the znodes whose creation was indeterminate.
question: Do all servers of ZooKeeper end up with the same znodes?

workload:
  ready: {within: 60 s}
  requests:
    add: {value: $unique, http: POST /numbers, send: $value, timeout: 1 s}
    read: {at-end: only, read-only: true, http: GET /numbers, reply: [int]}
  check: set-with-removal
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../../servers/jvm -d classes ../../servers/zookeeper/ZooKeeperNode.java
  command: [sh, start.sh, $NODE]
options: {node-count: 3, rate: 5, time-limit: 40, nemesis: "partition,kill,pause,power-failure", nemesis-interval: 5,
          leader-log: LEADING - LEADER ELECTION TOOK}
