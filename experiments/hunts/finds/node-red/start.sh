#!/bin/sh
# start.sh DIRECTORY ADDRESS PORT
# Starts Node-RED without telemetry, and with its flows and their context in this directory.
set -eu
exec node node_modules/node-red/red.js --no-telemetry --settings settings.cjs --userDir "$1" -D uiHost="$2" --port "$3"
