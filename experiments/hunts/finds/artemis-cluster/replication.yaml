# A single pair has no quorum, so only its primary fails here: https://activemq.apache.org/components/artemis/documentation/latest/ha.html
question: Does a replicated pair of Artemis keep each message exactly once through failover and failback?

services:
  a:
    command: [java, -Dpage-after=20, Broker, primary, $STORAGE, "a:61616", "b:61616"]
    ready: {log: The broker has started.}
  b:
    command: [java, -Dpage-after=20, Broker, backup, $STORAGE, "b:61616", "a:61616"]
    ready: {log: The broker has started.}
  adapter: {command: [java, Clients, a, b]}
workload:
  client: adapter
  requests:
    send: {weight: 15, value: $unique, call: [send, $value]}
    forward: {weight: 10, call: forward}
    move-back: {call: moveBack}
    read: {read-only: true, at-end: only, call: read, timeout: 60 s}
  check: {once: {request: send, effects: read}}
  recovery-limit: 2 min
faults: {kill: a, rolling-restart: a}
options: {concurrency: 3, rate: 8, time-limit: 20, nemesis-interval: 5, startup-timeout: 60, network: isolated}
timeout: 20m
