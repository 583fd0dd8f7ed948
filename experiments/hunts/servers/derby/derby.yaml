# n0 runs Derby's Network Server, and both nodes are its JDBC clients.
question: Does a Derby server keep the rows that it has committed?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../jvm -d classes DerbyNode.java
  command: [sh, ../jvm/java.sh, DerbyNode, $NODE]
options: {node-count: 2, rate: 10, time-limit: 15, nemesis: "partition,kill", nemesis-interval: 3}
