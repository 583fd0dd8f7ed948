# In every deployment mode, Chroma's log "records writes before they are acknowledged to clients", "ensures atomicity
# across multi-record writes", and "provides durability and replay semantics":
# https://docs.trychroma.com/reference/architecture/distributed
question: Does Chroma keep each acknowledged record, with its embedding, document and metadata?

services:
  chroma:
    command: [./chroma, run, --path, $STORAGE, --host, $ADDRESS]
    ready: 8000
    stop-signal: SIGINT  # In our tests, the command of the npm package looped after SIGTERM.
  adapter: {command: [python3, -B, chroma_records.py]}
workload:
  client: adapter
  keys: 4
  setup: {call: create}
  requests:
    upsert: {weight: 6, value: $unique, call: [upsert, $key, $value]}
    delete: {weight: 2, call: [delete, $key]}
    get: {weight: 3, read-only: true, at-end: also, call: [get, $key]}
    query: {read-only: true, at-end: also, call: [query, $key]}
    configure: {value: $100..200, call: [configure, $value]}
    scratch: {value: $unique, call: [scratch, $value]}
  check: {fresh: {write: [upsert, delete], read: [get, query], within: 1 s}}
  recovery-limit: 1 s
faults: {kill: chroma, power-failure: chroma, rolling-restart: chroma}
options: {concurrency: 2, rate: 8, time-limit: 3, nemesis-interval: 1, max-writes-per-key: 4, network: isolated}
timeout: 60 min
