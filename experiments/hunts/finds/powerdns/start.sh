#!/bin/sh
# start.sh DIRECTORY ADDRESS PORT
# Starts PowerDNS with an SQLite file in this directory, and with its API at this address.
set -eu
[ -f "$1/pdns.db" ] || sqlite3 "$1/pdns.db" </usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql
exec /usr/sbin/pdns_server --no-config --disable-syslog --security-poll-suffix= --socket-dir="$1" \
  --launch=gsqlite3 --gsqlite3-database="$1/pdns.db" --gsqlite3-dnssec --gsqlite3-pragma-foreign-keys \
  --local-address=127.0.0.1 --local-port=15353 --api=yes --api-key=only-for-tests \
  --webserver=yes --webserver-address="$2" --webserver-port="$3" --webserver-allow-from=0.0.0.0/0
