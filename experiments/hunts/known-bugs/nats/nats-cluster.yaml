# JetStream acknowledges a message when a majority of the stream's replicas have written it, and a stream with three replicas
# tolerates the loss of one server. So only one server loses power. Elections take 4 to 9 s.
question: Does a JetStream cluster keep what it has acknowledged, if one of its three machines is unreliable?

services:
  a: {command: [sh, start.sh, $NODE], ready: 4222}
  b: {command: [sh, start.sh, $NODE], ready: 4222}
  c: {command: [sh, start.sh, $NODE], ready: 4222}
  publisher: {command: [/usr/bin/python3, -B, publisher.py], env: {PYTHONPATH: ../../servers/python}}
workload:
  client: publisher
  timeout: 60 s  # A read fetches one message after the other.
  recovery-limit: 90 s
  requests:
    add: {value: $unique, call: [add, $value]}
    read: {at-end: only, read-only: true, call: read}
  check: set-full
faults: {partition: [a, b, c], pause: [a, b, c], power-failure: a}
options: {concurrency: 3, rate: 5, time-limit: 40, nemesis-interval: 10, leader-log: new stream leader}
