# A commit with the option sync is durable, and by default RocksDB recovers to the last intact record of its log. RocksDB
# supports any POSIX file system. The JVM omits its optimizing compiler only to save CPU time.
question: Does RocksDB keep the transactions that it has committed?

workload: ../../servers/jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../../servers/jvm -d classes RocksNode.java
  command: [sh, ../../servers/jvm/java.sh, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, RocksNode, $STORAGE]
options: {node-count: 1, concurrency: 4, rate: 10, time-limit: 15, nemesis: "kill,pause,power-failure",
          nemesis-interval: 3, file-system: posix}
