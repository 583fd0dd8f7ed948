# By default, KahaDB ensures that "every journal write is followed by a disk sync (JMS durability requirement)":
# https://activemq.apache.org/components/classic/documentation/kahadb
question: Does ActiveMQ Classic keep each persistent message exactly once?

services:
  broker: {command: [java, Messages, $STORAGE]}
workload:
  setup: {call: collect}
  requests:
    send: {weight: 4, value: $unique, call: [send, inbox, $value]}
    forward: {weight: 4, call: [forward, inbox, outbox]}
    sent: {read-only: true, at-end: only, call: [browse, [inbox, outbox]]}
    publish: {weight: 3, value: $unique, call: [publish, $value]}
    collect: {call: collect}
    published: {read-only: true, at-end: only, call: published}
    schedule: {weight: 3, value: $unique, call: [schedule, $value]}
    scheduled: {read-only: true, at-end: only, call: [browse, [scheduled]]}
    churn: {call: [churn, $unique]}
  check:
    - once: {request: send, effects: sent}
    - once: {request: publish, effects: published}
    - set: {add: schedule, read: scheduled}
faults: {kill: broker, power-failure: broker, rolling-restart: broker}
options: {concurrency: 3, rate: 20, time-limit: 12, nemesis-interval: 4, startup-timeout: 30}
