question: Do Node-RED's requests end as they would one after the other?
services:
  node-red: {command: [./start.sh, $STORAGE, $ADDRESS, "1880"], ready: GET /flows}
workload:
  port: 1880
  check: serial
  # The library is left out, because it is known to acknowledge an entry before it writes it.
  requests:
    # Each round deploys a flow with an HTTP endpoint, whose Change node stores a value in the flow's context.
    flow:
      http: POST /flow
      capture: {path: p$unique}
      send:
        label: label$unique
        nodes:
          - {id: in$unique, type: http in, method: post, url: /p$unique, x: 0, y: 0, wires: [[set$unique]]}
          - id: set$unique
            type: change
            rules: [{t: set, pt: flow, p: "values[msg.payload.key]", tot: msg, to: payload.value}]
            x: 0
            y: 0
            wires: [[out$unique]]
          - {id: out$unique, type: http response, x: 0, y: 0, wires: []}
    set-context: {http: POST /$path, send: {key: $a|b|c, value: value$unique}}
    delete-context: {after: set-context, http: DELETE /context/flow/$flow.id/values.a}
    export-flow: {weight: 0, http: GET /flow/$flow.id}
    redeploy-flow: {http: PUT /flow/$flow.id, send: $export-flow}
    delete-flow: {http: DELETE /flow/$flow.id}
    get-flow: {read-only: true, http: GET /flow/$flow.id}
    get-context: {read-only: true, http: GET /context/flow/$flow.id}

    tab: {http: POST /flow, send: {label: label$unique, nodes: []}}
    update-tab: {http: PUT /flow/$tab.id, send: {label: label$unique, nodes: [{id: note$unique, type: comment, x: 0, y: 0, wires: []}]}}
    delete-tab: {http: DELETE /flow/$tab.id}
    get-tab: {read-only: true, http: GET /flow/$tab.id}
