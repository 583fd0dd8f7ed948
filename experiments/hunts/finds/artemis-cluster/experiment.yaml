# The bridges of a cluster deliver "once and only once": https://activemq.apache.org/components/artemis/documentation/latest/core-bridges.html
question: Does a cluster of Artemis keep each message exactly once, while it balances and redistributes them?

services:
  a:
    command: [java, Broker, member, $STORAGE, "a:61616", "b:61616"]
    ready: {log: The broker has started.}
  b:
    command: [java, Broker, member, $STORAGE, "b:61616", "a:61616"]
    ready: {log: The broker has started.}
  adapter: {command: [java, Clients, a, b]}
workload:
  client: adapter
  requests:
    send: {weight: 15, value: $unique, call: [send, $value]}
    forward: {weight: 10, call: forward}
    move-back: {call: moveBack}
    read: {read-only: true, at-end: only, call: [readFrom, a b], timeout: 60 s}
  check: {once: {request: send, effects: read}}
  recovery-limit: 2 min
faults: {kill: [a, b], power-failure: [a, b], rolling-restart: [a, b], pause: [a, b], partition: a -> b, reset: a -> b}
options: {concurrency: 3, rate: 20, latency: 5, time-limit: 15, nemesis-interval: 2, startup-timeout: 60, network: isolated}
timeout: 20m
