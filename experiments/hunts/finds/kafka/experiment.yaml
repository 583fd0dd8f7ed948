# With acks=all, Kafka keeps a committed record as long as one replica in sync survives. Transactions are atomic.
question: Does Kafka keep its committed records and recover, through faults, reassignments and changes of voters?

services:
  kafka:
    command: [java, -Xmx512m, -Xmn128m, -Dorg.slf4j.simpleLogger.showThreadName=false, -Dorg.slf4j.simpleLogger.showShortLogName=true,
              Server, $NODE]
    count: 3
    ready: {log: Kafka Server started}
    stop-grace-period: 20 s
  adapter: {command: [java, -Xmx256m, -Dorg.slf4j.simpleLogger.defaultLogLevel=error, Operations]}
workload:
  client: adapter
  recovery-limit: 60 s
  requests:
    add: {weight: 6, value: $unique, call: [add, $value]}
    commit: {weight: 5, value: $unique, call: [commit, $client, $value]}
    abort: {weight: 3, value: $unique, call: [abort, $client, $value]}
    receive: {weight: 3, call: receive}
    reassign: {weight: 2, value: [$0..1, $123|231|312|12|23|31], call: [reassign, $value.0, $value.1]}
    elect: {call: elect}
    move: {weight: 2, value: [$0..1, $1..3, $0..1], call: [move, $value.0, $value.1, $value.2]}
    change-voters: {value: $1..3, call: [changeVoters, $value]}
    read: {at-end: only, read-only: true, call: read, timeout: 30 s}
    audit: {at-end: only, read-only: true, call: audit, timeout: 3 min}
  check: [{set: {add: [add, commit], read: read}}, {none: audit}]
faults: {kill: kafka, power-failure: kafka, pause: kafka, partition: kafka, reset: kafka, rolling-restart: kafka}
timeout: 30 min
options: {concurrency: 3, rate: 10, time-limit: 40, nemesis-interval: 4, startup-timeout: 90, network: isolated}
