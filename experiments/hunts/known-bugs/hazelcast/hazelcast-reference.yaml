# Hazelcast promises an atomic compare-and-set across the cluster. Its data is only in memory, so the promise does not cover crashes.
question: Does an IAtomicReference of Hazelcast keep the updates that it has acknowledged?

workload: ../../servers/jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -sourcepath ../../servers/jvm -d classes HazelcastNode.java
  command: [sh, ../../servers/jvm/java.sh, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, HazelcastNode, $NODE]
options: {node-count: 3, concurrency: 2n, rate: 10, time-limit: 40, nemesis: "partition,pause", nemesis-interval: 10}
