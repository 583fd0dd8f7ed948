# ZooKeeper acknowledges a write when a quorum has synced it to its log.
question: Does ZooKeeper keep the znodes that it has acknowledged?

workload: ../../servers/jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../../servers/jvm -d classes ../../servers/zookeeper/ZooKeeperNode.java
  command: [sh, start.sh, $NODE]
options: {node-count: 3, rate: 5, time-limit: 40, nemesis: "partition,kill,pause,power-failure", nemesis-interval: 5,
          leader-log: LEADING - LEADER ELECTION TOOK}
