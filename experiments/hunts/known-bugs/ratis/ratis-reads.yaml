# Ratis replicates a state machine with Raft, and its leader answers reads. Elections begin after 150 to 300 ms.
question: Does a read from the leader of Ratis have every acknowledged write?

workload:
  ready: {within: 60 s}
  timeout: 1 s
  server-errors: ignore  # A follower responds with 500.
  requests:
    add: {value: $unique, http: POST /numbers, send: $value, refused: {status: 500, contains: does not lead}}
    read: {read-only: true, http: GET /numbers, reply: [int]}
  check: {linearizable: set}
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -sourcepath ../../servers/jvm -d classes RatisNode.java
  command: [sh, ../../servers/jvm/java.sh, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, RatisNode, $NODE]
options: {node-count: 3, concurrency: 2n, rate: 40, time-limit: 10, nemesis: "partition,kill,pause", nemesis-interval: 1,
          leader-log: to LEADER}
