#!/bin/sh
# Starts Unleash without telemetry, on the database in DATABASE_URL.
export NODE_ENV=production DATABASE_SSL=false CHECK_VERSION=false SEND_TELEMETRY=false INIT_ADMIN_API_TOKENS='*:*.only-for-tests'
exec node -e "import('unleash-server').then(unleash => unleash.start())"
