# Compaction must keep the current documents, and views, indexes and replicas must follow them: https://pouchdb.com/api.html
# We know of no promise that writes to LevelDB are synced, so there are no power failures.
question: Do the documents, attachments, indexes and replicas of PouchDB agree after maintenance and crashes?

services:
  store: {command: [node, store.mjs, $STORAGE]}
workload:
  requests:
    add: {value: $unique, call: [add, $value]}
    edit: {value: [$main|replica, $a|b|c, $0..3], call: [edit, $value.0, $value.1, $value.2], weight: 3}
    attach: {value: [$main|replica, $a|b|c, text$unique], call: [attach, $value.0, $value.1, $value.2], weight: 4}
    swap: {value: $main|replica, call: [swap, $value], weight: 2}
    remove: {value: [$main|replica, $a|b|c], call: [remove, $value.0, $value.1], weight: 2}
    resolve: {value: [$main|replica, $a|b|c], call: [resolve, $value.0, $value.1]}
    copy: {value: [$main|replica, $a|b|c, $a|b|c], call: [copy, $value.0, $value.1, $value.2], weight: 2}
    sync: {call: sync}
    compact: {value: $main|replica, call: [compact, $value], with: copy}
    query: {value: $main|replica, call: [query, $value]}
    reindex: {call: reindex}
    redefine: {value: $1..2, call: [redefine, $value]}
    view-cleanup: {call: viewCleanup, with: query}
    reset-replica: {call: resetReplica}
    read: {read-only: true, at-end: only, call: read}
    audit: {read-only: true, at-end: also, call: audit}
  check:
    - set
    - none:
        read: audit
        write: [edit, attach, swap, copy, remove, resolve, sync, compact, query, reindex, redefine, view-cleanup, reset-replica]
  recovery-limit: 1 s
faults: {kill: store}
options: {concurrency: 5, rate: 30, time-limit: 8, nemesis-interval: 2, network: isolated}
