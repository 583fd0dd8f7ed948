question: Do Shaarli's requests end as they would one after the other?
services:
  shaarli: {command: [./start.sh, $NODE], init: cp data/* $STORAGE}
workload:
  port: 8080
  login:
    - {http: GET /login, headers: {Accept: text/html}, ok: 200, capture: {login-token: $html.token}}
    - http: POST /login
      headers: {Accept: text/html, Content-Type: application/x-www-form-urlencoded}
      send: {login: tester, password: test-password, longlastingsession: on, token: $login-token}
      ok: 302
