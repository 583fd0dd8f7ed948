question: Do Unleash's requests end as they would one after the other?
services:
  db: {use: postgres, init: tar xmf database.tar -C $STORAGE}
  unleash:
    command: [node, -e, "import('unleash-server').then(unleash => unleash.start())"]
    env:
      DATABASE_URL: postgres://postgres@db/postgres
      DATABASE_SSL: "false"
      DATABASE_DISABLE_MIGRATION: "true"
      CHECK_VERSION: "false"
      SEND_TELEMETRY: "false"
      INIT_ADMIN_API_TOKENS: "*:*.only-for-tests"
      NODE_ENV: production
    ready: {http: GET /health, within: 2 min}
    serves-clients: true
workload:
  port: 4242
  headers: {Authorization: "*:*.only-for-tests"}
init:
  only: [/api/admin/context*, /api/admin/segments, "/api/admin/segments/{id}", createFeature, updateFeature, archiveFeature, addTag, removeTag, toggleFeatureEnvironmentOn, addFeatureStrategy]
  parameters: {projectId: default, environment: development}
