# Galera promises "no lost transactions", and the same data on all nodes. README.md says what this experiment leaves out.
question: Do the nodes of Galera keep all commits and stay equal through state transfers, streaming replication and DDL?

services:
  db:
    command: [/usr/bin/python3, -BS, galera_supervisor.py, $NODE]
    count: 3
    user: nobody
    ready: 7000
    files:
      my.cnf: |
        [mysqld]
        datadir = $STORAGE/data
        socket = /tmp/mariadb.sock
        skip-grant-tables
        skip-name-resolve
        binlog-format = row
        innodb-autoinc-lock-mode = 2
        innodb-flush-log-at-trx-commit = 1
        wsrep-on
        wsrep-provider = /usr/lib/galera/libgalera_smm.so
        wsrep-cluster-address = gcomm://$NODES(db)
        wsrep-node-address = $ADDRESS
        # With the default timeouts, each crash blocks all commits for more than six seconds.
        wsrep-provider-options = gcache.size=1M;gcache.page_size=256K;evs.keepalive_period=PT0.5S;evs.suspect_timeout=PT2S;gmcast.time_wait=PT1S
        wsrep-slave-threads = 2
        wsrep-sync-wait = 7
        # The other settings only save CPU time.
        innodb-buffer-pool-size = 8M
        innodb-log-file-size = 4M
        innodb-log-buffer-size = 2M
        innodb-data-file-path = ibdata1:6M:autoextend
        innodb-temp-data-file-path = ibtmp1:3M:autoextend
        innodb-autoextend-increment = 1
        innodb-stats-persistent = 0
        innodb-purge-threads = 1
        aria-pagecache-buffer-size = 256K
        key-buffer-size = 64K
  adapter: {command: [/usr/bin/python3, -B, galera_client.py]}
workload:
  client: adapter
  requests:  # A value such as db-2 names the server that gets the request if it is healthy.
    add: {value: $unique, call: [add, $value], weight: 20}
    transfer: {value: [db-$1..3, $1..6, $1..6, $0|0|1|2, $COMMIT|COMMIT|ROLLBACK], call: [transfer, $value], weight: 20}
    fill-gcache: {value: db-$1..3, call: [fill_gcache, $value], weight: 2}
    alter: {value: [db-$1..3, $0..4], call: [alter, $value], weight: 2}
    maintain: {value: [db-$1..3, $desync|desync|lock|restart|replace], call: [maintain, $value]}
    read: {call: read, read-only: true, at-end: only}
    damage: {call: damage, read-only: true, at-end: only}
  check: [set, {none: damage}]
  recovery-limit: 2 min
faults: {kill: db, power-failure: db, pause: db, partition: db -> db, reset: db -> db}
options: {concurrency: 4, rate: 5, time-limit: 60, nemesis-interval: 15, startup-timeout: 120, network: isolated}
timeout: 20m
