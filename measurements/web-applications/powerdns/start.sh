#!/bin/sh
[ -f "$GLOMERS_STORAGE/pdns.db" ] || sqlite3 "$GLOMERS_STORAGE/pdns.db" </usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql
exec /usr/sbin/pdns_server --no-config --launch=gsqlite3 --gsqlite3-dnssec \
    --gsqlite3-database="$GLOMERS_STORAGE/pdns.db" --socket-dir="$GLOMERS_STORAGE" --security-poll-suffix= \
    --local-address=127.0.0.1 --local-port=15353 --disable-syslog --api=yes --api-key=test \
    --webserver=yes --webserver-address=0.0.0.0 --webserver-port=18081 --webserver-allow-from=0.0.0.0/0
