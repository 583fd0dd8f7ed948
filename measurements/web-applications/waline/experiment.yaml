question: Do Waline's requests end as they would one after the other?
services:
  db: {use: postgres, init: tar xmf database.tar -C $STORAGE}
  waline: {command: [./start.sh], env: {PG_HOST: db}, ready: GET /, serves-clients: true}
workload:
  port: 8360
