# Elasticsearch acknowledges a document when its replicas have it, and needs a majority to write or to elect a master.
question: Does Elasticsearch keep the documents that it has acknowledged?

workload:
  ready: {within: 60 s}
  requests:
    add: {value: $unique, http: POST /numbers, send: $value}
    read: {at-end: only, read-only: true, http: GET /numbers, reply: [int]}
  check: set-full
  recovery-limit: 90 s
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -sourcepath ../../servers/jvm -d classes ElasticsearchNode.java
  # Java 17 crashes on an old class in a class-data archive, unless it relocates the archive (JDK-8302795).
  command: [sh, ../../servers/jvm/java.sh, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, -XX:+UnlockDiagnosticVMOptions,
            -XX:ArchiveRelocationMode=1, ElasticsearchNode, $NODE]
options: {node-count: 3, concurrency: 2n, rate: 10, time-limit: 40, nemesis: "partition,kill,pause", nemesis-interval: 10,
          leader-log: new_master}
