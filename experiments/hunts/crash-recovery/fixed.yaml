# These are the stores of planted-bugs.yaml without their bugs, under all faults that they should survive.
question: Do a write-ahead log and an atomically replaced file keep what they have acknowledged?

workload: ../servers/python/acknowledged.yaml
options: {node-count: 1, concurrency: 50, rate: 20, time-limit: 5, nemesis: "power-failure,kill,disk-error,disk-slow",
          nemesis-interval: 0.5}
matrix: {file-system: [ext4, posix]}
cases:
  - name: log
    node: ./log_store.py
  - name: snapshot
    node: ./snapshot_store.py
