# Two instances of a Spring Boot application share one PostgreSQL server. Each JVM computes for several seconds while it
# starts, and omits its optimizing compiler only to save CPU time.
question: Does a Spring Boot application keep the rows that it has acknowledged?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -d classes Numbers.java
  command: [sh, node.sh, $NODE, $STORAGE]
options: {node-count: 2, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
