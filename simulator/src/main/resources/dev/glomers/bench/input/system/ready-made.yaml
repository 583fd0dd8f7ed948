# The services that an experiment can name with "use". docs/experiment-file.md lists them.
#
# Each has the keys of keys.txt. Those below "on-machine" are added if it runs this machine's programs, and those below
# "in-image" if it runs in the project's official image. The entries of "env" add up. There are three more keys:
#   needs    the programs that must be installed, and Debian's package that has them, or else how to install them
#   also-in  directories with these programs that are not in the PATH. The last match of a pattern is used
#   mounted-variables
#            variables that name a file of the user, each with the path at which the image expects that file
#
# Each keeps its data in $STORAGE, or in a volume that its image declares. As in the official images, the database's own
# client loads SCHEMA into a temporary server that has no TCP port. That server logs to a file, so that the last lines of
# a failed init are those of the client.

postgres:
  on-machine:
    needs: {programs: [initdb, postgres], package: postgresql}
    also-in: [/usr/lib/postgresql/*/bin, /usr/pgsql-*/bin]
    user: nobody
    init: |
      initdb -D "$STORAGE/data" -U postgres -A trust --no-sync --wal-segsize=1 --locale=C -E UTF8 >/dev/null
      echo 'host all all all trust' >>"$STORAGE/data/pg_hba.conf"
      if [ -n "${SCHEMA:-}" ]; then
        log="$STORAGE/init.log"
        pg_ctl start -s -D "$STORAGE/data" -l "$log" -o "-h '' -k /tmp -c fsync=off -c shared_buffers=16MB" || { cat "$log" >&2; exit 1; }
        PGCLIENTENCODING=${PGCLIENTENCODING:-UTF8} psql -X -q -v ON_ERROR_STOP=1 -h /tmp -U postgres -d postgres -f "$SCHEMA" \
          </dev/null >/dev/null 2>"$STORAGE/psql.log" || {
          # The report of a crash quotes the last line, so the one with the place of the error comes once more.
          cat "$STORAGE/psql.log" >&2
          grep '^psql:' "$STORAGE/psql.log" | tail -n 1 >&2
          exit 1
        }
        pg_ctl stop -s -D "$STORAGE/data"
      fi
      role=${POSTGRES_USER:-postgres}
      database=${POSTGRES_DB:-$role}
      if [ "$role $database" != "postgres postgres" ]; then
        # Either may exist already, and this mode goes on after an error.
        printf 'CREATE USER "%s" SUPERUSER\nCREATE DATABASE "%s" TEMPLATE postgres\n' "$role" "$database" |
          postgres --single -F -D "$STORAGE/data" -c shared_buffers=16MB template1 >"$STORAGE/single.log" 2>&1
      fi
    command: [postgres, -D, $STORAGE/data, -h, "*", -k, /tmp, -c, shared_buffers=16MB]
    ready: {log: ready to accept connections}
  in-image:
    env: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
    mounted-variables: {SCHEMA: /docker-entrypoint-initdb.d/schema.sql}
    command: [postgres, -c, shared_buffers=16MB]
    # The entrypoint's temporary server listens only on a Unix socket.
    ready: {command: [pg_isready, -h, 127.0.0.1, -U, postgres]}

mariadb:
  ready: 3306
  on-machine:
    needs: {programs: [mariadbd], package: mariadb-server}
    also-in: [/usr/sbin]
    user: nobody
    files:
      my.cnf: |
        [mariadbd]
        datadir=$STORAGE/data
        socket=/tmp/mariadb.sock
        skip-name-resolve
        innodb-buffer-pool-size=16M
        innodb-log-file-size=4M
        innodb-use-native-aio=0
    init: |
      mariadb-install-db --defaults-file="$STORAGE/my.cnf" --datadir="$STORAGE/data" --skip-test-db --auth-root-authentication-method=normal >/dev/null
      mariadbd --defaults-file="$STORAGE/my.cnf" --skip-networking 2>"$STORAGE/init.log" &
      client() { mariadb --no-defaults -S /tmp/mariadb.sock -u root --default-character-set=utf8mb4 --abort-source-on-error "$@"; }
      until client -e '' 2>/dev/null; do kill -0 $! 2>/dev/null || { cat "$STORAGE/init.log" >&2; exit 1; }; sleep 0.1; done
      quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\\\]/&&/g")"; }
      add_user() { client -e "GRANT ALL ON *.* TO $(quoted "$1")@'%' IDENTIFIED BY $(quoted "$2") WITH GRANT OPTION"; }
      add_user root "${MARIADB_ROOT_PASSWORD:-${MYSQL_ROOT_PASSWORD:-}}"
      user=${MARIADB_USER:-${MYSQL_USER:-root}}
      [ "$user" = root ] || add_user "$user" "${MARIADB_PASSWORD:-${MYSQL_PASSWORD:-}}"
      database=${MARIADB_DATABASE:-${MYSQL_DATABASE:-test}}
      client -e "CREATE DATABASE test; CREATE DATABASE IF NOT EXISTS \`$database\`"
      if [ -n "${SCHEMA:-}" ]; then
        echo "Loading $SCHEMA" >&2
        client "$database" <"$SCHEMA" >/dev/null
      fi
      kill $!
      wait $!
    command: [mariadbd, --defaults-file=$STORAGE/my.cnf]
  in-image:
    env: {MARIADB_ALLOW_EMPTY_ROOT_PASSWORD: "yes", MYSQL_DATABASE: test, MARIADB_INITDB_SKIP_TZINFO: "yes"}
    mounted-variables: {SCHEMA: /docker-entrypoint-initdb.d/schema.sql}
    command: [--innodb-buffer-pool-size=16M, --innodb-log-file-size=4M, --innodb-use-native-aio=0]

mysql:
  ready: 3306
  on-machine:
    # MariaDB also installs a mysqld, but has no ibd2sdi.
    needs: {programs: [mysqld, ibd2sdi], install: "install conda-forge's package mysql-server, or write use: mariadb"}
    also-in: [/usr/sbin]
    user: nobody
    files:
      my.cnf: |
        [mysqld]
        datadir=$STORAGE/data
        socket=/tmp/mysql.sock
        skip-name-resolve
        loose-mysqlx=off
        performance-schema=off
        innodb-buffer-pool-size=16M
        innodb-redo-log-capacity=8M
        innodb-use-native-aio=0
    init: |
      quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\\\]/&&/g")"; }
      add_user() { printf 'CREATE USER %s IDENTIFIED BY %s; GRANT ALL ON *.* TO %s WITH GRANT OPTION;\n' "$(quoted "$1")" "$(quoted "$2")" "$(quoted "$1")"; }
      database=${MYSQL_DATABASE:-test}
      {
        add_user root "${MYSQL_ROOT_PASSWORD:-}"
        [ "${MYSQL_USER:-root}" = root ] || add_user "$MYSQL_USER" "${MYSQL_PASSWORD:-}"
        echo "CREATE DATABASE test; CREATE DATABASE IF NOT EXISTS \`$database\`; USE \`$database\`;"
      } >"$STORAGE/init.sql"
      if [ -n "${SCHEMA:-}" ] && ! command -v mysql >/dev/null; then
        echo "Without the client mysql, SCHEMA can only have plain statements. Install conda-forge's mysql-client." >&2
        cat "$SCHEMA" >>"$STORAGE/init.sql"
        SCHEMA=
      fi
      mysqld --defaults-file="$STORAGE/my.cnf" --initialize-insecure --init-file="$STORAGE/init.sql"
      if [ -n "${SCHEMA:-}" ]; then
        mysqld --defaults-file="$STORAGE/my.cnf" --skip-networking 2>"$STORAGE/init.log" &
        client() { mysql --no-defaults -S /tmp/mysql.sock -u root --default-character-set=utf8mb4 "$@"; }
        until client -e 'DO 0' 2>/dev/null; do kill -0 $! 2>/dev/null || { cat "$STORAGE/init.log" >&2; exit 1; }; sleep 0.1; done
        echo "Loading $SCHEMA" >&2
        client --loose-commands --loose-system-command "$database" <"$SCHEMA" >/dev/null
        kill $!
        wait $!
      fi
    command: [mysqld, --defaults-file=$STORAGE/my.cnf]
  in-image:
    env: {MYSQL_ALLOW_EMPTY_PASSWORD: "yes", MYSQL_DATABASE: test, MYSQL_INITDB_SKIP_TZINFO: "yes"}
    mounted-variables: {SCHEMA: /docker-entrypoint-initdb.d/schema.sql}
    command: [--performance-schema=off, --innodb-buffer-pool-size=16M, --innodb-use-native-aio=0]

mongodb:
  ready: 27017
  on-machine:
    needs: {programs: [mongod], install: "install MongoDB's server, such as conda-forge's package mongodb"}
    command: [mongod, --dbpath, $STORAGE, --bind_ip_all, --nounixsocket, --wiredTigerCacheSizeGB, "0.25"]
  in-image:
    command: [--wiredTigerCacheSizeGB, "0.25"]

redis:
  command: [redis-server, --dir, $STORAGE, --protected-mode, "no", --appendonly, "yes", --appendfsync, always, --save, ""]
  ready: 6379
  on-machine:
    needs: {programs: [redis-server], package: redis-server}

etcd:
  command: [etcd, --data-dir, $STORAGE/data, --listen-client-urls, "http://0.0.0.0:2379", --advertise-client-urls, "http://$ADDRESS:2379"]
  ready: {port: 2379, http: GET /health}
  on-machine:
    needs: {programs: [etcd], package: etcd-server}

zookeeper:
  env: {JMXDISABLE: "true", SERVER_JVMFLAGS: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"}
  ready: 2181
  on-machine:
    needs: {programs: [zkServer.sh], package: zookeeper}
    also-in: [/usr/share/zookeeper/bin]
    env: {ZOO_LOG_DIR: $STORAGE}
    files:
      zoo.cfg: |
        dataDir=$STORAGE/data
        clientPort=2181
        preAllocSize=256
        admin.enableServer=false
    command: [zkServer.sh, start-foreground, $STORAGE/zoo.cfg]
  in-image:
    env: {ZOO_ADMINSERVER_ENABLED: "false", ZOO_CFG_EXTRA: preAllocSize=256}

kafka:
  env:
    KAFKA_HEAP_OPTS: -Xmx512m
    KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    # A value that is not empty replaces the options that start the JMX agent.
    KAFKA_JMX_OPTS: -Djava.awt.headless=true
    # These replace the options that log each garbage collection.
    EXTRA_ARGS: -name kafkaServer
    KAFKA_PROCESS_ROLES: broker,controller
    KAFKA_NODE_ID: 1
    KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
    KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
    KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://localhost:9093
    KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://$ADDRESS:9092
    KAFKA_LOG_DIRS: $STORAGE/data
    KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
    KAFKA_LOG_INDEX_SIZE_MAX_BYTES: 65536
    KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 2097152
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 1
    KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
    KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
    KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 1
    KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
    # After a kill, the broker cannot register until its previous session has expired.
    KAFKA_BROKER_SESSION_TIMEOUT_MS: 2000
    KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 500
  ready: 9092
  on-machine:
    needs:
      programs: [kafka-server-start.sh, kafka-storage.sh]
      install: unpack Apache Kafka, and add its directory bin to the PATH
    also-in: [/opt/kafka/bin]
    env: {LOG_DIR: $STORAGE/logs}
    # As in the image, KAFKA_NODE_ID sets node.id.
    init: |
      env | awk -F= '/^KAFKA_/ && $1 !~ /_OPTS$/ {
        name = tolower(substr($1, 7)); gsub("_", ".", name); print name substr($0, length($1) + 1)
      }' >"$STORAGE/server.properties"
      kafka-storage.sh format -t AAAAAAAAAAAAAAAAAAAAZA -c "$STORAGE/server.properties"
    command: [kafka-server-start.sh, $STORAGE/server.properties]

nats:
  ready: {log: Server is ready}
  on-machine:
    needs: {programs: [nats-server], package: nats-server}
    also-in: [/usr/sbin]
    command: [nats-server, --jetstream, --store_dir, $STORAGE]
  in-image:
    command: [--jetstream, --store_dir, $STORAGE]
