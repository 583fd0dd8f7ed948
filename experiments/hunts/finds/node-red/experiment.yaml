question: Does Node-RED keep its context and appended lines through deployments and graceful restarts?
services:
  node-red:
    command: [./start.sh, $STORAGE, $ADDRESS, "1880"]
    env: {LINES_FILE: $STORAGE/lines}
    init: cp example-flows.json $STORAGE/flows.json && touch $STORAGE/lines
    ready: GET /values/default
workload:
  port: 1880
  timeout: 1 s
  requests:
    set: {weight: 4, value: $unique, http: PUT /values/default/$value}
    keys: {read-only: true, at-end: only, http: GET /values/default, reply: [int]}
    set-cached: {weight: 8, value: $unique, http: PUT /values/cached/$value}
    cached-keys: {read-only: true, at-end: only, http: GET /values/cached, reply: [int]}
    append: {weight: 4, value: $unique, http: POST /lines, send: {value: $value}}
    lines: {read-only: true, at-end: only, http: GET /lines, reply: [int]}

    reload: {http: POST /flows, headers: {Node-RED-Deployment-Type: reload}, send: []}
    get-flow: {read-only: true, http: GET /flow/main, result: $reply}
    update-flow: {after: get-flow, http: PUT /flow/main, send: $get-flow}
    add-tab: {http: POST /flow, send: {label: tab$unique, nodes: []}, result: $reply.id}
    delete-tab: {after: add-tab, http: DELETE /flow/$add-tab}
  check:
    - set: {add: set, read: keys}
    - set: {add: set-cached, read: cached-keys}
    - set: {add: append, read: lines}
# The documentation says that a kill loses what the cache has not flushed.
faults: {rolling-restart: node-red}
options: {concurrency: 4, rate: 20, time-limit: 10, nemesis-interval: 3, latency: 1}
