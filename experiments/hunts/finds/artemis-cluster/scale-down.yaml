# A broker that scales down copies its messages to another one: https://activemq.apache.org/components/artemis/documentation/latest/ha.html
question: Does a cluster of Artemis keep each message exactly once, if one broker scales down whenever it stops?

services:
  a:
    command: [java, -Dpage-after=20, Broker, scaling-down, $STORAGE, "a:61616", "b:61616"]
    ready: {log: The broker has started.}
  b:
    command: [java, -Dpage-after=20, Broker, member, $STORAGE, "b:61616", "a:61616"]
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
faults: {kill: b, rolling-restart: a, pause: b, partition: a -> b, reset: a -> b}
options: {concurrency: 3, rate: 20, latency: 5, time-limit: 15, nemesis-interval: 2, startup-timeout: 60, network: isolated}
timeout: 20m
