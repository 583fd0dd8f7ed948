# Needs Debian's redis-server, python3-redis, postgresql, python3-psycopg2 and etcd-server.
# All of these servers behave as their documentation says.
question: Which writes do servers lose that they have acknowledged?
workload: ../python/acknowledged.yaml
seeds: 1..3
cases:
  # "Sentinel + Redis distributed system does not guarantee that acknowledged writes are retained during failures"
  # https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
  # Jepsen showed it in 2013: https://aphyr.com/posts/283-jepsen-redis
  - name: redis
    scenario: redis-cut-off.txt
    node: ../redis/sentinel/redis_sentinel.py
    expectations: {verdict: invalid, lost-count: = 2}
  # The setting limits the loss to some seconds: here, to what comes before the master misses its replicas.
  # https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
  - name: redis-min-replicas-to-write
    scenario: redis-cut-off.txt
    node: {command: ../redis/sentinel/redis_sentinel.py, args: {min-replicas: 1}}
    expectations: {verdict: invalid, lost-count: = 1}
  # WAIT makes losses rare. The same page says that it does not rule them out, and ../redis/sentinel finds some.
  - name: redis-WAIT
    scenario: redis-cut-off.txt
    node: {command: ../redis/sentinel/redis_sentinel.py, args: {wait: 1}}
  # Redis syncs its log once a second. "You may lose 1 second of data if there is a disaster."
  # https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
  - name: redis-power-failure
    scenario: redis-power-failure.txt
    node: {command: ../redis/sentinel/redis_sentinel.py, args: {appendfsync: everysec}}
    options: {node-count: 1, concurrency: 1}
    expectations: {verdict: invalid, lost-count: = 1}
  # With this setting, it syncs before it replies.
  - name: redis-appendfsync-always
    scenario: redis-power-failure.txt
    node: {command: ../redis/sentinel/redis_sentinel.py, args: {appendfsync: always}}
    options: {node-count: 1, concurrency: 1}
  # Replication is asynchronous by default, so a standby may lack what was committed. PostgreSQL leaves it to others to promote a
  # standby, and to stop the old primary. https://www.postgresql.org/docs/15/warm-standby.html
  - name: postgresql
    scenario: postgres-cut-off.txt
    node: {command: ../postgresql/postgres.py, user: nobody, args: {synchronous-commit: local}}
    options: {node-count: 2, concurrency: 2}
    expectations: {verdict: invalid, lost-count: = 1}
  # With synchronous_standby_names, a commit waits for the standby.
  - name: postgresql-synchronous
    scenario: postgres-cut-off.txt
    node: {command: ../postgresql/postgres.py, user: nobody}
    options: {node-count: 2, concurrency: 2}
  # A lock with a lease can't keep others out while its holder is paused: https://github.com/etcd-io/etcd/tree/main/contrib/lock
  # Jepsen showed it in 2020: https://jepsen.io/blog/2020-01-30-etcd-3.4.3
  - name: etcd-lock
    scenario: etcd-lock-paused.txt
    node: ../etcd/adapters/etcd-lock.py
    expectations: {verdict: invalid, lost-count: = 1}
  # The remedy in etcd's documentation: a transaction writes only while the lock's key exists.
  # https://etcd.io/docs/v3.3/dev-guide/api_concurrency_reference_v3/
  - name: etcd-lock-in-transaction
    scenario: etcd-lock-paused.txt
    node: {command: ../etcd/adapters/etcd-lock.py, args: {compare: lock}}
options: {node-count: 3, concurrency: 3}
