#!/bin/sh
# node.sh NODE STORAGE: runs the application. The node n0 also runs the PostgreSQL server that all nodes use.
set -eu
node=$1 storage=$2

# Debian keeps PostgreSQL's programs outside the PATH.
for directory in /usr/lib/postgresql/*/bin; do PATH=$PATH:$directory; done

# PostgreSQL refuses to run as root.
unprivileged() {
  if [ "$(id -u)" = 0 ]; then setpriv --reuid=nobody --regid=nogroup --clear-groups "$@"; else "$@"; fi
}

start_database() {
  cd "$storage"
  if [ ! -d data ]; then
    [ "$(id -u)" != 0 ] || chown nobody .
    unprivileged initdb -D data -U postgres -A trust --no-sync --wal-segsize=1 --locale=C
    echo 'host all all all trust' >>data/pg_hba.conf
    echo 'CREATE TABLE numbers (number bigint)' | unprivileged postgres --single -D data postgres
  fi
  rm -f data/postmaster.pid
  unprivileged postgres -D data -h '*' -k '' -c shared_buffers=16MB &
}

[ "$node" != n0 ] || (start_database)
exec sh ../jvm/java.sh -XX:TieredStopAtLevel=1 numbers.Numbers \
  --spring.datasource.url=jdbc:postgresql://n0/postgres --spring.datasource.username=postgres \
  --spring.datasource.hikari.maximum-pool-size=2
