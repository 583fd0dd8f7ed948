x-shop: &shop
  build: .
  environment:
    DATABASE_URL: postgres://postgres:secret@db/postgres
    REDIS_URL: redis://cache
    PAYMENTS_URL: http://payments
    FIXED: ""
  depends_on:
    db: {condition: service_healthy}
    cache: {condition: service_started}

services:
  app:
    <<: *shop
    deploy: {replicas: 2}
    expose: [8080]
    volumes: ["./cards.js:/shop/cards.js:ro"]
  worker:
    <<: *shop
    command: [node, worker.js]
    restart: always
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: secret}
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro"]
    healthcheck: {test: [CMD, pg_isready, -h, localhost, -U, postgres], interval: 1s}
  cache:
    image: redis:7
