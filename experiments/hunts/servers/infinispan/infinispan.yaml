# By default, both sides of a partition accept writes, and the cache is only in memory. Infinispan may therefore lose
# acknowledged entries. The JVM omits its optimizing compiler only to save CPU time.
question: Does a replicated cache of Infinispan keep the entries that it has acknowledged?

workload: ../jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -sourcepath ../jvm -d classes InfinispanNode.java
  command: [sh, ../jvm/java.sh, -XX:TieredStopAtLevel=1, InfinispanNode, $NODE]
options: {node-count: 3, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
expectations: {verdict: any}
