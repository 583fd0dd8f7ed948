# If two clients close issues with the same label and milestone, PostgreSQL reports a deadlock, and Gitea responds with 500.
question: Does Gitea keep its issues while several clients open and close them?

services:
  db: {use: postgres}
  gitea:
    command: [sh, -c, exec gitea web --config $STORAGE/app.ini]
    env: {GITEA_WORK_DIR: $STORAGE, HOME: $STORAGE}
    files:
      app.ini: |
        I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
        [database]
        DB_TYPE = postgres
        HOST = db:5432
        NAME = postgres
        USER = postgres
        [security]
        INSTALL_LOCK = true
        PASSWORD_HASH_ALGO = pbkdf2_v1
        [server]
        DISABLE_SSH = true
        OFFLINE_MODE = true
        [cron.update_checker]
        ENABLED = false
    init: |
      gitea migrate --config $STORAGE/app.ini
      gitea admin user create --config $STORAGE/app.ini --admin --username tester --password test-password --email tester@example.test
    ready: {http: GET /api/healthz, within: 2 min}
    serves-clients: true
workload:
  port: 3000
  server-errors: fail
  login:
    http: POST /api/v1/users/tester/tokens
    headers: {Authorization: Basic dGVzdGVyOnRlc3QtcGFzc3dvcmQ=}  # tester:test-password
    send: {name: token-$unique, scopes: [all]}
    capture: {token: $reply.sha1}
  headers: {Authorization: token $token}
  setup:
    - login
    - {http: POST /api/v1/user/repos, send: {name: demo}}
    - {http: POST /api/v1/repos/tester/demo/milestones, send: {title: one}, capture: {milestone: $reply.id}}
    - {http: POST /api/v1/repos/tester/demo/labels, send: {name: bug, color: "#ff0000"}, capture: {label: $reply.id}}
  requests:
    open:
      value: issue-$unique
      http: POST /api/v1/repos/tester/demo/issues
      send: {title: $value, milestone: $milestone, labels: [$label]}
      reply: {number: int}
    close: {after: open, http: PATCH /api/v1/repos/tester/demo/issues/$open, send: {state: closed}}
    issues: {read-only: true, at-end: only, http: "GET /api/v1/repos/tester/demo/issues?state=all&limit=5", result: $reply.*.title}
  check: {once: {request: open, effects: issues}}
options: {rate: 20, bursts: true, concurrency: 4, time-limit: 3, latency: 1, latency-dist: exponential}
seeds: [1]
expectations: {verdict: invalid}
