# ZooKeeper acknowledges a write when a quorum has logged it.
question: Does ZooKeeper keep the znodes that it has acknowledged?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../jvm -d classes ZooKeeperNode.java
  command: [sh, ../jvm/java.sh, ZooKeeperNode, $NODE]
options: {node-count: 3, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
