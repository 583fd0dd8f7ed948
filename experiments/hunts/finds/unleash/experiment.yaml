question: Do Unleash's requests end as they would one after the other?
services:
  db: {use: postgres}
  unleash:
    command: [./start.sh]
    env: {DATABASE_URL: "postgres://postgres@db/postgres"}
    ready: {http: GET /health, within: 2 min}
    serves-clients: true
workload:
  port: 4242
  headers: {Authorization: "*:*.only-for-tests"}
  check: serial
  # Unleash is expensive to run, so this is a small part of its API.
  requests:
    context: {weight: 0, http: POST /api/admin/context, send: {name: name$unique}}
    add-legal-value: {http: POST /api/admin/context/$context.name/legal-values, send: {value: value$unique}}
    get-context: {read-only: true, http: GET /api/admin/context/$context.name}

    flag: {weight: 0, http: POST /api/admin/projects/default/features, send: {name: name$unique}}
    enable: {http: POST /api/admin/projects/default/features/$flag.name/environments/development/on}
    get-flag: {read-only: true, http: GET /api/admin/projects/default/features/$flag.name/environments/development}

    other-flag: {weight: 0, http: POST /api/admin/projects/default/features, send: {name: name$unique}}
    strategy:
      weight: 0
      http: POST /api/admin/projects/default/features/$other-flag.name/environments/development/strategies
      send: {name: flexibleRollout, title: first, parameters: {rollout: "100", stickiness: default, groupId: group}}
    patch-rollout:
      http: PATCH /api/admin/projects/default/features/$other-flag.name/environments/development/strategies/$strategy.id
      send: [{op: replace, path: /parameters/rollout, value: "0"}]
    patch-title:
      http: PATCH /api/admin/projects/default/features/$other-flag.name/environments/development/strategies/$strategy.id
      send: [{op: replace, path: /title, value: second}]
    get-strategy:
      read-only: true
      http: GET /api/admin/projects/default/features/$other-flag.name/environments/development/strategies/$strategy.id
