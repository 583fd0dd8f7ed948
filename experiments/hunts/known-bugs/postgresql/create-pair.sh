#!/bin/sh
# Creates the data directory of the primary db-1 or of its standby, with the settings of PostgreSQL 9.6 to 11.
set -e
node=$1 data=$2

if [ "$node" = db-1 ]; then
  initdb -D "$data" -U postgres -A trust --nosync --locale=C >/dev/null
  echo 'host all,replication all all trust' >>"$data/pg_hba.conf"
  cat >>"$data/postgresql.conf" <<END
listen_addresses = '*'
unix_socket_directories = '/tmp'
shared_buffers = 16MB
wal_level = replica
max_wal_senders = 10
wal_keep_segments = 8
hot_standby = on
synchronous_commit = $SYNCHRONOUS_COMMIT
synchronous_standby_names = '*'
END
else
  until pg_isready -q -h db-1 -U postgres; do sleep 0.5; done
  pg_basebackup -h db-1 -U postgres -D "$data" -X fetch -R -c fast
  echo "synchronous_standby_names = ''" >>"$data/postgresql.conf"
fi
sync
