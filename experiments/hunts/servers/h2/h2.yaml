# n0 runs an H2 server, and both nodes are its JDBC clients. With WRITE_DELAY=0, H2 writes each commit to its file before
# it acknowledges the commit. The JVM runs with its default options.
question: Does an H2 server keep the rows that it has committed?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../jvm -d classes H2Node.java
  command: [sh, ../jvm/java.sh, H2Node, $NODE]
options: {node-count: 2, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
