#!/bin/sh
# start.sh DIRECTORY ADDRESS PORT
# Starts Verdaccio with its default storage in this directory. Without uplinks, the registry calls nobody.
set -eu
cat >"$1/config.yaml" <<'END'
storage: ./storage
auth: {htpasswd: {file: ./htpasswd}}
web: {enable: false}
packages: {"**": {access: $all, publish: $all, unpublish: $all}}
log: {type: stdout, format: json, level: warn}
END
exec node node_modules/verdaccio/bin/verdaccio --config "$1/config.yaml" --listen "$2:$3"
