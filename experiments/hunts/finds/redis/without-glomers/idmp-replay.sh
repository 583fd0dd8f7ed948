#!/bin/sh
# Exits with 0 only if a replica adds a duplicate that the primary has refused, and a restart drops an entry that it has accepted.
# shellcheck source=/dev/null
. "$(dirname "$0")/servers.sh"

for stream in retried repeated; do
  primary XGROUP CREATE "$stream" readers 0 MKSTREAM >/dev/null
  primary XCFGSET "$stream" IDMP-DURATION 10 >/dev/null
done
add() { echo "XADD $1: $(primary XADD "$1" IDMPAUTO sensor '*' door open)"; }
add retried
add repeated
catch_up

# A wrong password keeps the replica away until the ids have expired.
replica CONFIG SET masterauth wrong >/dev/null
replica CLIENT KILL TYPE master >/dev/null
add retried
sleep 13
replica CONFIG SET masterauth '' >/dev/null
catch_up
original=$(primary XLEN retried)
replicated=$(replica XLEN retried)
echo "The length of retried is $original on the primary, and $replicated on the replica."

add repeated
before=$(primary XLEN repeated)
restart_primary
after=$(primary XLEN repeated)
echo "The length of repeated is $before before the restart, and $after after it."

[ "$original $replicated $before $after" = '1 2 2 1' ]
