# Each case is a store with one well-known crash bug. `glomers hunt` finds them.
# fixed.yaml has the same stores without the bugs. docs/server.md explains both.
question: Does a hunt find the classic bugs of crash recovery?

workload: ../servers/python/acknowledged.yaml
options: {node-count: 1, concurrency: 50, rate: 20, time-limit: 5, nemesis: power-failure, nemesis-interval: 0.5}
cases:
  - name: acknowledge-before-sync
    node: {command: ./log_store.py, args: {bug: acknowledge-before-sync}}
  - name: no-checksum
    node: {command: ./log_store.py, args: {bug: no-checksum}}
  - name: ignore-sync-error
    node: {command: ./log_store.py, args: {bug: ignore-sync-error}}
    options: {nemesis: "power-failure,disk-error"}
  - name: no-directory-sync
    node: {command: ./snapshot_store.py, args: {bug: no-directory-sync}}
  - name: overwrite-in-place
    node: {command: ./snapshot_store.py, args: {bug: overwrite-in-place}}
  # ext4 hides this bug: it writes a file's data before a rename that replaces another file (auto_da_alloc).
  - name: rename-before-sync
    node: {command: ./snapshot_store.py, args: {bug: rename-before-sync}}
    options: {file-system: posix}
