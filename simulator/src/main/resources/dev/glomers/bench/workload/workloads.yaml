# The description of each built-in workload, which `glomers help` prints. EntryExamplesIT runs each workload against
# the example node in "node", and takes the sample requests and responses from that test.

broadcast:
  summary: Every node eventually has every message that any node has acknowledged.
  text:
    - This is the workload of challenges 3a to 3e. The test ends with a final read by each client.
  requests:
    topology: Each node gets this request before the first operation. It suggests neighbours, which the node may ignore.
    broadcast: The node accepts a new, unique integer, and passes it on to the other nodes.
    read: The node returns all messages that it has, in any order.
  checks: [broadcast]
  options: [topology, strict]
  node: broadcast

echo:
  summary: A node returns what the client sent.
  text:
    - This is the workload of challenge 1. Use it to confirm that a node speaks the protocol.
  requests:
    echo: The node returns the field `echo` unchanged.
  checks: [echo]
  options: []
  node: echo

g-counter:
  summary: The replicas of a grow-only counter converge on the right sum.
  text:
    - This is the workload of challenge 4. Reads may be stale during the test, but the final reads must be up to date.
  requests:
    add: The node adds an integer from 0 to 4.
    read: The node returns the sum.
  checks: [g-counter]
  options: [strict]
  node: g-counter

g-set:
  summary: The replicas of a grow-only set converge, and lose no element.
  text:
    - Reads may be stale during the test, but the final reads must be up to date.
  requests:
    add: The node adds a new, unique integer to the set.
    read: The node returns all elements, in any order.
  checks: [g-set]
  options: [strict]
  node: g-set

kafka:
  summary: Append-only logs keep their messages in one order, and consumers see all of them.
  text:
    - >-
      This is the workload of challenges 5a to 5c. Each key is one log. From time to time, a client switches to other keys
      or simulates a crash. At the end, each client polls all logs from the beginning, for up to ten seconds.
  requests:
    send: The node appends a message to a log, and returns the message's offset. Offsets must grow, but may have gaps.
    poll: >-
      The node returns pairs of an offset and a message, starting at the given offset of each log. It may return fewer
      messages than it has, but must not skip any.
    commit_offsets: >-
      The node records how far the logs have been processed. A client sends this request after each poll that returned
      messages.
    list_committed_offsets: >-
      The node returns the committed offsets, and may omit keys that have none. A client sends this request when it
      switches to other keys.
  checks: [kafka]
  options: [key-count, max-writes-per-key, poll-from-committed, strict]
  node: kafka

lin-kv:
  summary: Each key of a key-value map is a linearizable register.
  text:
    - >-
      Each key is used by twice as many clients as there are nodes, so `concurrency` must be a multiple of `2n`, such
      as 6 or 12 for three nodes. A test can have at most ten nodes. Values are integers from 0 to 4. A request times
      out after one second, or after ten times the `latency` if that is longer.
    - >-
      As on Maelstrom, only the clients of the first key send reads. Maelstrom also accepts a read that finds no value
      after an acknowledged write. Glomers rejects such a read, unless the option `strict` is off.
  requests:
    read: The node returns the key's value, or error 20 if the key does not exist.
    write: The node sets the key's value.
    cas: >-
      The node sets the value to `to` if it is `from`. Otherwise the node returns error 22, or error 20 if the key does
      not exist.
  checks: [lin-kv]
  options: [concurrency, strict]
  node: lin-kv
  flags: "--concurrency 2n"

pn-counter:
  summary: The replicas of a counter that can also decrease converge on the right sum.
  text:
    - Reads may be stale during the test, but the final reads must be up to date.
  requests:
    add: The node adds an integer from -5 to 4.
    read: The node returns the sum.
  checks: [pn-counter]
  options: [strict]
  node: pn-counter

txn-list-append:
  summary: Transactions on lists satisfy a consistency model.
  text:
    - >-
      A transaction is a list of micro-operations. `["append", KEY, VALUE]` appends to a list, and `["r", KEY, null]`
      reads a list. By default, ten keys are in use at a time, and some are much more popular than others.
  requests:
    txn: >-
      The node runs the transaction, and returns it with the list that each read found. Null stands for an empty list.
      To abort, the node returns error 30.
  checks: [txn-list-append]
  options: [consistency-models, key-count, max-txn-length, max-writes-per-key, strict]
  node: txn-list-append

txn-rw-register:
  summary: Transactions on registers satisfy a consistency model.
  text:
    - >-
      This is the workload of challenges 6a to 6c. A transaction is a list of micro-operations. `["w", KEY, VALUE]`
      writes a register, and `["r", KEY, null]` reads one. By default, ten keys are in use at a time. The example node
      offers only read committed.
  requests:
    txn: >-
      The node runs the transaction, and returns it with the value that each read found, or with null. To abort, the
      node returns error 30.
  checks: [txn-rw-register]
  options: [consistency-models, key-count, max-txn-length, max-writes-per-key, strict]
  node: txn-rw-register
  flags: "--consistency-models read-committed"

unique-ids:
  summary: No two requests get the same id.
  text:
    - >-
      This is the workload of challenge 2. The challenge also sets `availability: total`, so that nodes must respond
      during partitions.
  requests:
    generate: The node returns a new id of any JSON type. All ids must have the same type.
  checks: [unique-ids]
  options: []
  node: unique-ids

bank:
  summary: Transfers between accounts neither create nor destroy money.
  text:
    - There are five accounts, which start with 20 each. No balance may become negative.
  requests:
    open: Each node gets this request before the first operation. The cluster must create the accounts only once.
    transfer: >-
      The node moves an amount from one account to another, or returns error 22 if the balance is too low. Both accounts
      can be the same.
    read: The node returns all balances.
  checks: [bank]
  options: []
  node: bank

fifo-queue:
  summary: A queue delivers each value exactly once, in order.
  text:
    - >-
      The requests are those of the workload `queue`, and the check also examines the order. The example node `queue` keeps
      its values in order, so it passes both workloads.
  requests:
    enqueue: The node adds a unique value to the end of the queue.
    dequeue: The node removes and returns the oldest value, or returns error 20 if the queue is empty.
    drain: The node removes and returns all remaining values. Each client sends this request once, at the end.
  checks: [queue-once]
  options: []
  node: queue

leader:
  summary: No term has two leaders.
  text:
    - A node may name an old leader, as long as it also names that leader's term.
  requests:
    leader: The node returns the leader that it knows and that leader's term, or error 11 if it knows none.
  checks: [leader]
  options: []
  node: leader

lock:
  summary: Each lock has one holder at a time, and its fencing tokens grow.
  text:
    - Five locks are in use at a time. A client that has acquired a lock releases it with its next request.
  requests:
    acquire: The node grants the lock and returns a fencing token, or returns error 22 if another client holds the lock.
    release: The node frees the lock, or returns error 22 if this token does not hold the lock.
  checks: [lock]
  options: [key-count, max-writes-per-key]
  node: lock

log:
  summary: A log only grows, and a repeated request adds only one entry.
  text:
    - A client sends each `log` request twice, the second time to another node. The history calls this operation `append`.
  requests:
    log: The node appends the entry and returns its position. For a repeated entry, it only returns the position.
    read: The node returns all entries in order.
  checks: [append-only, idempotent]
  options: []
  node: log

lww-map:
  summary: The replicas of a last-write-wins map converge.
  text:
    - The map has five keys. Reads may be stale during the test, but the final reads must be up to date.
  requests:
    write: The node sets a key to a unique value.
    read: The node returns all keys with their values.
  checks: [convergence]
  options: []
  node: lww-map

names:
  summary: Each name has one owner at a time.
  text:
    - Five names are in use at a time. A client that has registered a name unregisters it with its next request.
  requests:
    register: The node gives the name to the owner, or returns error 22 if the name has another owner.
    unregister: The node frees the name, or returns error 22 if the name has another owner.
    names: The node returns all registered names with their owners.
  checks: [owner]
  options: [key-count, max-writes-per-key]
  node: names

or-set:
  summary: The replicas of an observed-remove set converge, and adds win over concurrent removals.
  text:
    - The elements are integers from 0 to 19. Reads may be stale during the test, but the final reads must be up to date.
  requests:
    add: The node adds an element.
    remove: The node cancels all adds of the element that it has seen.
    read: The node returns all elements, in any order.
  checks: [set-with-removal]
  options: []
  node: or-set

queue:
  summary: A queue delivers each value exactly once, in any order.
  text:
    - To check the order as well, use the workload `fifo-queue`.
  requests:
    enqueue: The node adds a unique value to the queue.
    dequeue: The node removes and returns a value, or returns error 20 if the queue is empty.
    drain: The node removes and returns all remaining values. Each client sends this request once, at the end.
  checks: [queue-once]
  options: []
  node: queue
