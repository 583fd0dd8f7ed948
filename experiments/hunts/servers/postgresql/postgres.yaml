# Needs Debian's postgresql and python3-psycopg2. ../lost-writes says what its documentation promises.
question: Does PostgreSQL keep what it has committed, when a standby takes over?

workload: ../python/acknowledged.yaml
node: {command: ./postgres.py, user: nobody}  # PostgreSQL refuses to run as root.
options: {node-count: 2, rate: 10, time-limit: 10, nemesis: partition, nemesis-interval: 3}
matrix: {args.synchronous-commit: [local, on]}
