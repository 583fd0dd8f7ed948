# The site has a common bug, unless ON_COMMIT is set: it queues a task before its transaction has committed.
question: Does Celery build each report that Django has accepted?

services:
  db: {use: postgres}
  redis: {command: [redis-server, --protected-mode, "no", --dir, $STORAGE], ready: 6379}  # It does not sync, so it is fast.
  web:
    command: [/usr/bin/python3, -m, gunicorn, --bind, "0.0.0.0:8000", --preload, --workers, 2, wsgi]
    init: /usr/bin/python3 prepare.py
    cwd: site
    env: &env {DJANGO_SETTINGS_MODULE: settings, PYTHONPATH: ., PYTHONDONTWRITEBYTECODE: 1, PYTHONUNBUFFERED: 1, C_FORCE_ROOT: 1}
    serves-clients: true
  worker:
    command: [/usr/bin/python3, -m, celery, -A, tasks, worker, --concurrency, 2, --loglevel, INFO]
    cwd: site
    env: *env
    ready: {log: " ready."}
workload:
  port: 8000
  server-errors: fail
  login:
    - {http: GET /auth/login/, capture: {form-token: $html.csrfmiddlewaretoken}}
    - http: POST /auth/login/
      headers: {Content-Type: application/x-www-form-urlencoded}
      send: {username: tester, password: test-password, csrfmiddlewaretoken: $form-token}
      ok: 302
      capture: {csrf: $cookies.csrftoken}
  headers: {X-CSRFToken: $csrf}
  requests:
    order: {value: $unique, http: POST /api/reports/, send: {number: $value}}
    built: {read-only: true, at-end: only, sql: db, query: SELECT number FROM reports_report WHERE done}
  check: {once: {request: order, effects: built}}
  recovery-limit: 30 s
# The slow disk makes a commit take longer than the worker needs to begin its task.
options: {rate: 10, concurrency: 2, time-limit: 1, sync-delay: 200, latency: 2, latency-dist: exponential}
seeds: [1]
cases:
  - {name: before-commit, expectations: {verdict: invalid}}
  - {name: on-commit, matrix: {args.web.env.ON_COMMIT: [1]}}
