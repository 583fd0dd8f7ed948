# n0 runs a broker, and both nodes are its clients. Each number is a durable message in a queue.
question: Does an Artemis broker keep the messages that it has acknowledged?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../jvm -d classes ArtemisNode.java
  command: [sh, ../jvm/java.sh, ArtemisNode, $NODE]
options: {node-count: 2, rate: 10, time-limit: 15, nemesis: "partition,kill", nemesis-interval: 3}
