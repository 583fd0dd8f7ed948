# Restate promises to run each invocation that it has accepted to its end, whatever fails, and a single server syncs its log
# before it acknowledges one. The server has one partition, and gossips less often, only to save CPU time.
question: Does Restate complete the invocations that it has accepted?

services:
  # Restate always asks GitHub for its latest release. With the alias, that request stays in the test, and is refused.
  handlers: {command: [node, numbers.js], ready: 9080, aliases: [api.github.com]}
  restate:
    command: [sh, -c, 'exec "$$NODE_PATH/@restatedev/restate-server-linux-x64/bin/restate-server" -c "$STORAGE/restate.toml"']
    files:
      restate.toml: |
        base-dir = "$STORAGE/data"
        listen-mode = "tcp"
        bind-ip = "0.0.0.0"
        advertised-host = "$ADDRESS"
        disable-telemetry = true
        log-format = "compact"
        log-disable-ansi-codes = true
        default-num-partitions = 1
        gossip-tick-interval = "1s"
    ready: {port: 9070, http: GET /health}
    serves-clients: true
  registration:
    command: [curl, -fsS, --noproxy, "*", --json, '{"uri": "http://handlers:9080"}', "http://restate:9070/deployments"]
    ready: {exits: true}
workload:
  timeout: 2 s
  recovery-limit: 90 s  # Restate retries an invocation at least once a minute.
  setup: {http: POST /numbers/all/read, timeout: 30 s}
  requests:
    add: {value: $unique, http: POST /numbers/all/add/send, send: $value}
    read: {at-end: only, read-only: true, http: POST /numbers/all/read, reply: [int]}
  check: set-full
faults: {partition: restate -> handlers, kill: [restate, handlers], pause: [restate, handlers], power-failure: restate,
         clock-jump: restate}
options: {concurrency: 2, rate: 5, time-limit: 20, nemesis-interval: 4, network: isolated}
