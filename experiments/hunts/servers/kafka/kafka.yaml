# With acks=all and min.insync.replicas=2, Kafka acknowledges a record when at least two brokers have it. The JVM omits
# its optimizing compiler only to save CPU time.
question: Does Kafka keep the records that it has acknowledged?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../jvm -d classes KafkaNode.java
  command: [sh, ../jvm/java.sh, -XX:TieredStopAtLevel=1, KafkaNode, $NODE]
options: {node-count: 3, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
