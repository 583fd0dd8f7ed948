# The members begin with an older release, which README.md says how to install. A member's first rolling restart upgrades it.
# That may come late in a test, so zk-2 has the new release from the start.
question: Do all members of an ensemble keep the same znodes, while they are upgraded one at a time?

services:
  zk:
    command:
      - sh
      - -ec
      - |
        # If a jar is missing, ls fails. Java would silently run the new release.
        if [ $ROLLING_RESTARTS = 0 ] && [ $NODE != zk-2 ]; then
          for jar in target/zookeeper.jar target/zookeeper-jute.jar; do CLASSPATH=$(ls $jar):$CLASSPATH; done
        fi
        exec sh start.sh $NODE
    count: 3
    ready: 2181
    env: {SETTINGS: snapCount=30 autopurge.purgeInterval=1}
  adapter: {command: [/usr/bin/python3, -B, ensemble_operations.py]}
workload:
  client: adapter
  recovery-limit: 40 s
  requests:
    add: {weight: 10, value: $unique, call: [add, $client, $value]}
    change: {weight: 20, value: [$persistent|ephemeral|container|ttl|delete|set|acl, $a|b|c|aa|ab, $unique], call: [change, $client, $value]}
    replace: {weight: 4, value: [$persistent|ephemeral, $a|b|c|aa|ab, $unique], call: [replace, $client, $value]}
    end-session: {weight: 2, call: [end_session, $client]}
    read: {at-end: only, read-only: true, call: read, timeout: 30 s}
    audit: {at-end: only, read-only: true, call: audit, timeout: 90 s}
  check: [{set: {add: add, read: read}}, {none: audit}]
faults: {rolling-restart: zk, kill: zk, partition: zk -> zk}
timeout: 30 min
options: {concurrency: 3, rate: 15, time-limit: 30, nemesis-interval: 3, startup-timeout: 60, network: isolated,
          leader-log: LEADING - LEADER ELECTION TOOK}
