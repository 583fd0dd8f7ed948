# The database works "like a Map", and close() will "flush all pending writes", so reopening it must change nothing:
# https://github.com/AlCalzone/jsonl-db/blob/v4.0.2/README.md#closing-the-database
question: Does @alcalzone/jsonl-db have the same content after it has been closed and opened?

services:
  store: {command: [node, store.mjs, $STORAGE/db.jsonl]}
workload:
  requests:
    set: {value: [$a|b|c, $unique], call: [set, $value.0, $value.1], weight: 3}
    delete: {value: $a|b|c, call: [delete, $value]}
    clear: {call: clear}
    compress: {call: compress}
    dump: {call: dump}
    clear-during-compress: {value: $0..9, call: [clearDuringCompress, $value]}
    reopen: {read-only: true, at-end: also, call: reopen}
  check: {none: {read: reopen, write: [set, delete, clear, compress, dump, clear-during-compress]}}
  recovery-limit: 1 s
faults: {disk-slow: store}
options: {concurrency: 3, rate: 30, time-limit: 5, nemesis-interval: 2}
