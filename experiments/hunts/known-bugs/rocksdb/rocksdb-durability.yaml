# A write with the option sync is durable. After an I/O error, RocksDB refuses writes until it is opened again. The JVM omits
# its optimizing compiler only to save CPU time.
question: Does RocksDB keep the writes that it has acknowledged?

workload: ../../servers/jvm/numbers.yaml
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -sourcepath ../../servers/jvm -d classes RocksStore.java
  command: [sh, ../../servers/jvm/java.sh, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, RocksStore, $STORAGE]
options: {node-count: 1, concurrency: 4, rate: 10, time-limit: 15, nemesis: "kill,pause,power-failure,disk-error",
          nemesis-interval: 3}
