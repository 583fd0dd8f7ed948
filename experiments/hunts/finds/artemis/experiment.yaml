# By default, Artemis syncs durable messages and transactions before it acknowledges them:
# https://activemq.apache.org/components/artemis/documentation/latest/send-guarantees.html
question: Does Artemis keep each durable message exactly once?

services:
  broker: {command: [java, -Dorg.slf4j.simpleLogger.defaultLogLevel=warn, Messages, $STORAGE]}
workload:
  requests:
    send: {weight: 10, value: $unique, call: [send, $value]}
    forward: {weight: 10, call: forward}
    move: {call: [move, inbox, outbox]}
    move-back: {call: [move, outbox, inbox]}
    compact: {call: compact}
    read: {read-only: true, at-end: only, call: read, timeout: 60 s}
  check: {once: {request: send, effects: read}}
faults: {kill: broker, power-failure: broker}
options: {concurrency: 3, rate: 15, time-limit: 8, nemesis-interval: 4, startup-timeout: 30}
