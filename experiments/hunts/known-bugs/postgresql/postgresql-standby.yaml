# n0 has the primary, and n1 a standby that takes over when it loses the primary.
question: Does PostgreSQL keep what it has committed when a standby takes over?

workload: ../../servers/python/acknowledged.yaml
node: {command: [/usr/bin/python3, ../../servers/postgresql/postgres.py], cwd: ., user: nobody}
options: {node-count: 2, rate: 5, time-limit: 15, nemesis: "partition,kill,pause", nemesis-interval: 4, network: isolated}
matrix: {args.synchronous-commit: [local, on]}
