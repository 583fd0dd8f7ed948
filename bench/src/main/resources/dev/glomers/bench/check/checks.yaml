# The manual's description of each LibraryChecker, CheckerOption, ObjectModel and assumption of Elle, and of the checks
# that are named after Maelstrom's workloads. ChecksPageIT generates docs/checks.md from this file, and runs
# each example against the example node in "node". Among the anomalies, "cycles" stands for all dependency cycles.

checks:
  queue:
    summary: A queue delivers each element at most once.
    guarantee: Each dequeued element was enqueued, and leaves the queue at most once. The order does not matter.
    values: An `enqueue` sends one element of any type, and a `dequeue` returns one.
    evidence: A dequeue must return an element.
    misses: The check does not detect lost elements or a wrong order.
    anomalies: [unexpected-value, duplicate-value]
    node: queue
    example: |
      requests:
        enqueue: {value: $unique, send: {type: enqueue, value: $value}}
        dequeue: {send: {type: dequeue}, reply: {value: int}}
      check: queue

  total-queue:
    summary: A queue delivers each element at least once.
    guarantee: >-
      Each acknowledged element leaves the queue at least once, even if a dequeue times out, and no element leaves that
      was not enqueued. Use this check for a queue that redelivers.
    values: >-
      An `enqueue` sends one element of any type, a `dequeue` returns one, and a `drain` returns a list of all remaining
      elements.
    evidence: >-
      An element must leave the queue. If elements remain, a `drain` must succeed, and no `drain` may be indeterminate.
    misses: The check does not detect duplicates or a wrong order.
    anomalies: [lost-element, unexpected-value]
    node: queue
    example: |
      requests:
        enqueue: {value: $unique, send: {type: enqueue, value: $value}}
        dequeue: {send: {type: dequeue}, reply: {value: int}}
        drain: {at-end: only, send: {type: drain}, reply: {values: [int]}}
      check: total-queue

  queue-once:
    summary: A queue delivers each element exactly once, and optionally in order.
    guarantee: >-
      Each acknowledged element leaves the queue exactly once. With `in-order`, elements are also dequeued in the order
      of their enqueues.
    values: >-
      An `enqueue` sends one element of any type, a `dequeue` returns one, and a `drain` returns a list of all remaining
      elements.
    evidence: An element must leave the queue. If the workload has a final `drain`, one must succeed.
    misses: >-
      Without a `drain`, the check does not detect lost elements. Each indeterminate dequeue excuses one lost element,
      because it may have removed that element.
    anomalies: [lost-element, duplicate-value, unexpected-value, reordered-element]
    node: queue
    example: |
      requests:
        enqueue: {value: $unique, send: {type: enqueue, value: $value}}
        dequeue: {send: {type: dequeue}, reply: {value: int}}
        drain: {at-end: only, send: {type: drain}, reply: {values: [int]}}
      check: {queue-once: {in-order: true}}

  counter:
    summary: Every read of a counter is up to date.
    guarantee: >-
      Each read includes all adds that were acknowledged before the read began, so stale reads are anomalies. For an
      eventually consistent counter, use [`pn-counter`](#pn-counter).
    details:
      - >-
        With `at-least` or `at-most`, the counter must also stay within that limit, as in
        `{counter: {add: [restock, sell], read: stock, at-least: 0}}`. A read beyond the limit is an anomaly. So is an
        acknowledged add that passes the limit, whichever concurrent and indeterminate adds took effect. Your system
        must therefore refuse an add that it does not carry out, and the request's `refused` must match that response.
      - >-
        A counter with a limit needs no `read`. `{counter: {add: call, at-most: 20}}` checks a quota by its accepted
        requests, and `{counter: {add: sell, initial-value: 50, at-least: 0}}` checks a stock.
      - >-
        With `per`, `at-most` is the limit of a rate limiter for each window of time, as in
        `{counter: {add: call, at-most: 20, per: 1 s}}`, and reads are ignored. By default, any period may have the
        limit once for each window that it can touch. Fixed windows and token buckets pass, and a small excess needs a
        test of many windows to show. With `sliding: true`, no period of the window's length may exceed the limit.
    values: >-
      An `add` sends an integer, which may be negative, and a `read` returns an integer. Both must fit into 64 bits.
    evidence: >-
      A read must follow an acknowledged add, and some read must return a value other than the initial one. Without
      reads, or with `per`, the clients must ask for more than the limit allows.
    misses: >-
      The check does not detect a wrong sum that lies within the bounds that concurrent and indeterminate adds allow.
    anomalies: [counter-too-low, counter-too-high, counter-out-of-range, rate-exceeded]
    node: g-counter
    example: |
      requests:
        add: {value: $1..5, send: {type: add, delta: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {value: int}}
      check: counter

  set:
    summary: A set has all acknowledged elements at the end.
    guarantee: >-
      The last read and all final reads contain each element that was acknowledged before they began, and no element
      that nobody sent. This is the simplest check for lost writes.
    values: An `add` sends one element of any type, and a `read` returns a list of all elements.
    evidence: A read must follow an acknowledged add.
    misses: >-
      The check does not detect stale reads before the last read. Without a final read, it also misses the loss of
      elements that were added after the last read.
    anomalies: [lost-element, unexpected-value]
    node: g-set
    example: |
      requests:
        add: {value: $unique, send: {type: add, element: $value}}
        read: {read-only: true, at-end: only, send: {type: read}, reply: {value: [int]}}
      check: set

  set-full:
    summary: Each element of a set eventually appears in all reads.
    guarantee: >-
      Each element that was acknowledged or read is in all reads from some time on. The check also measures how long
      that takes, which is the [metric](results.md#metrics) stable latency.
    values: >-
      An `add` sends one element, and a `read` returns a list of all elements. The role `broadcast` can take the place
      of `add`.
    evidence: A read must follow an acknowledged add.
    misses: >-
      Stale reads are measured, but are not anomalies. Without the option `strict`, the check accepts elements that
      nobody added or that a read shows twice.
    anomalies: [lost-element, unexpected-value, duplicate-value]
    node: g-set
    example: |
      requests:
        add: {value: $unique, send: {type: add, element: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {value: [int]}}
      check: set-full

  set-with-removal:
    summary: The replicas of a set with removal converge, and adds win.
    guarantee: >-
      The final reads agree. They contain each element that was added after all of its removals had ended, and no
      element that was certainly removed. These are the rules of an observed-remove set, in which a removal affects only
      the adds that its node has seen.
    values: >-
      An `add` and a `remove` each send one element, and a `read` returns a list of all elements. Draw the elements from
      a small range, so that removals find them.
    evidence: A final read must succeed, and some read must return an element.
    misses: The check does not detect stale reads before the final reads.
    anomalies: [lost-element, resurrected-element, unexpected-value, divergence]
    node: or-set
    example: |
      requests:
        add: {value: $0..19, send: {type: add, element: $value}}
        remove: {value: $0..19, send: {type: remove, element: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {value: [int]}}
      check: set-with-removal

  lock:
    summary: A lock has one holder at a time, and its fencing tokens grow.
    guarantee: >-
      No two clients hold a lock at once. A client holds the lock from the acknowledgement of its `acquire` until it
      sends `release`. If the lock has fencing tokens, each token is greater than all tokens that were issued before its
      `acquire` began.
    values: >-
      With `keys`, each key is one lock. The fencing token is the field `token` of the response. If your field has
      another name, write `result: {token: $reply.NAME}`. Tokens must be numbers or strings of digits, unless they grow
      in alphabetical order.
    evidence: A client must ask for a lock that another client holds, or two acquires must return tokens.
    misses: The check does not detect that a free lock is refused.
    anomalies: [two-holders, stale-fencing-token]
    node: lock
    example: |
      keys: 2
      requests:
        acquire: {send: {type: acquire, lock: $key}, reply: {token: int}}
        release: {after: acquire, send: {type: release, lock: $key, token: $acquire}}
      check: lock

  owner:
    summary: A resource, such as a seat or a name, has one owner at a time.
    guarantee: Each resource has one owner at a time, and each `list` shows the current owners.
    values: >-
      With `keys`, each key is one resource. The owner is the `value` of `acquire` and `release`, such as `$client`. A
      `list` returns an object that maps resources to their owners, or a list of the resources that have an owner.
    evidence: A client must ask for a resource that another client owns, or a `list` must show a resource.
    misses: The check does not detect that a free resource is refused.
    anomalies: [two-owners, lost-ownership, phantom-owner]
    node: names
    example: |
      keys: 2
      requests:
        acquire: {value: $client, send: {type: register, name: $key, owner: $value}}
        release: {after: acquire, value: $client, send: {type: unregister, name: $key, owner: $value}}
        list: {read-only: true, send: {type: names}, reply: {names: {name: int}}}
      check: owner

  leader:
    summary: No term has two leaders.
    guarantee: All responses that name the same term name the same leader.
    values: >-
      The result is an object with the fields `leader` and `term`. If `leader` is null or an empty string, the node
      knows no leader.
    evidence: A node must name a leader.
    misses: >-
      The check accepts a node that names an old leader together with its old term, and it does not detect a leader that
      does no work.
    anomalies: [two-leaders]
    node: leader
    example: |
      requests:
        leader: {read-only: true, send: {type: leader}, reply: {leader: text, term: int}}
      check: leader

  bank:
    summary: Transfers between accounts neither create nor destroy money.
    guarantee: >-
      In each read, the balances add up to the total, and no balance is negative. Snapshot isolation is enough to
      guarantee this. The final balances also reflect the acknowledged transfers.
    details:
      - >-
        The check compares balances with transfers if the value of each `transfer` has the fields `from`, `to` and
        `amount`, and no request with the role `open` was sent. It takes the first read as the baseline. Each
        acknowledged transfer that began after that read must be in the final balances. Indeterminate transfers and
        earlier transfers may be. Your system must therefore reject a transfer that it does not carry out.
    values: A `read` returns an object that maps each account to an integer balance.
    evidence: Two reads must show different balances.
    misses: >-
      The check does not detect stale reads before the final reads, or lost transfers that cancel each other out.
      Without a final read, it misses every transfer that is lost as a whole.
    anomalies: [wrong-total, negative-value, wrong-balance, nil-balance, unexpected-key]
    node: bank
    example: |
      setup: {send: {type: open, balances: {a: 50, b: 50}}}
      requests:
        transfer:
          value: {from: $a|b, to: $a|b, amount: $1..5}
          send: {type: transfer, from: $value.from, to: $value.to, amount: $value.amount}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {balances: {account: int}}}
      check: {bank: {accounts: "a,b", total: 100}}

  append-only:
    summary: A log only grows, and keeps its entries in one order.
    guarantee: Entries keep their positions, appear once, follow the real-time order of their appends, and are not lost.
    values: Each `append` sends a different entry, such as `$unique`. A `read` returns a list of all entries in order.
    evidence: A final read must succeed.
    misses: The check accepts a stale read before the final reads, if that read shows a prefix of the log.
    anomalies: [forked-log, lost-element, duplicate-value, unexpected-value, reordered-element]
    node: log
    example: |
      requests:
        append: {value: $unique, send: {type: log, entry: $value}, reply: {place: int}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {entries: [int]}}
      check: append-only

  convergence:
    summary: The replicas of an eventually consistent register or map converge.
    guarantee: The final reads agree, and return a write that could be the last one.
    details:
      - >-
        An eventually consistent system may order concurrent writes as it likes. With logical clocks or during a
        partition, even the earlier of two writes by different clients can win. The check therefore rejects a final
        value in only three cases. First, the final reads differ (`divergence`). Second, nobody wrote the value, or
        there is no value although a write was acknowledged (`unexpected-value`). Third, the client that wrote the value
        later wrote another one, and both writes were acknowledged (`stale-read`). A cache that is never invalidated
        fails in the third way, and so does a system whose timestamps go backwards.
      - >-
        If reads return lists or objects other than those that were written, as the reads of a replicated set do, the
        check requires only that the final reads agree. That is also all it requires if no request has the role `write`,
        which suits a register that keeps the greatest value rather than the latest.
    values: >-
      A `write` sends a value of any type, and a `read` returns one. If writes have the value `[key, value]` and reads
      return an object with all keys, the rules apply to each key.
    evidence: A final read must succeed, and reads must change or return a written value.
    misses: >-
      Without `max-staleness-ms`, the check does not detect stale reads before the final reads, or a write that loses
      against an earlier write by another client.
    anomalies: [divergence, unexpected-value, stale-read, staleness-exceeded]
    node: lww-map
    example: |
      requests:
        write: {value: [$a|b, $unique], send: {type: write, key: $value.0, value: $value.1}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {values: {key: int}}}
      check: {convergence: {max-staleness-ms: 5000}}

  fresh:
    summary: Reads may be stale, but only for a limited time.
    guarantee: >-
      No read returns a value that had been overwritten more than `within` before the read began. A value is overwritten
      once a write is acknowledged that began after the value's own write was acknowledged. Use this check for a cache
      or a read replica. The limit also applies during faults.
    values: >-
      A `write` sends a value of any type, and a `read` returns one in the same form. Every request that changes the
      value needs the role `write`, and one that deletes it has the value null.
    evidence: A read must begin more than `within` after an acknowledged write.
    misses: >-
      The value of an indeterminate write never counts as stale, and a value that nobody wrote counts as the initial
      one. Values that repeat hide stale reads, so prefer `$unique`. Frequent writes hide them too if each write repairs
      the cache, so send a final read.
    anomalies: [staleness-exceeded]
    node: lin-kv
    example: |
      keys: 5
      requests:
        put: {value: $unique, send: {type: write, key: $key, value: $value}}
        get: {read-only: true, at-end: also, send: {type: read, key: $key}, reply: {value: any}}
      check: {fresh: {write: put, read: get, within: 2 s}}

  once:
    summary: Each request has its side effect exactly once.
    guarantee: >-
      Each acknowledged request has exactly one effect, an indeterminate request has at most one, and a failed request
      has none. A typical effect is a payment, which a [mock](../application.md#mock-a-dependency) can record. An
      effect that a refund has [undone](workload.md#undoing-an-effect) does not count.
    values: >-
      Each `request` sends a different value, such as `$unique`. `effects` returns a list that has this value once for
      each effect. It can be a request or the route of a mock.
    evidence: The effects must be read after an acknowledged request.
    misses: The check does not see effects that happen after the last read of the effects.
    anomalies: [duplicate-effect, lost-effect, unexpected-effect]
    node: log
    example: |
      requests:
        order: {value: $unique, twice: true, send: {type: log, entry: $value}, reply: {place: int}}
        orders: {read-only: true, at-end: only, send: {type: read}, reply: {entries: [int]}}
      check: {once: {request: order, effects: orders}}

  same:
    summary: Two lists have the same elements in the end.
    guarantee: >-
      What a system writes to two places, such as an order and its event, is in both or in neither. This also holds for
      a request whose outcome is indeterminate, which is where a crash between two writes shows.
    details:
      - >-
        A list can be a request or the route of a [mock](workload.md#mocks), whose elements are its effects. The short
        form `same: [orders, events, charge]` compares the first list with each of the others.
    values: >-
      `first` and `second` return lists, and have `at-end: only`. Order and repetitions do not matter, and `"7"` equals
      `7`. If `request` names the request that sends the elements, a failure shows that request too.
    evidence: A final read of each list must succeed, and the lists must not be empty.
    misses: The check passes if an acknowledged element is missing from both lists. Combine it with `once` or `set`.
    anomalies: [unmatched-element]
    node: log
    example: |
      requests:
        order: {value: $unique, send: {type: log, entry: $value}, reply: {place: int}}
        orders: {read-only: true, at-end: only, send: {type: read}, reply: {entries: [int]}}
        events: {read-only: true, at-end: only, send: {type: read}, reply: {entries: [int]}}
      check: {same: {request: order, first: orders, second: events}}

  none:
    summary: A query, a command or a request always comes back empty.
    guarantee: >-
      Each `read` searches for violations of a rule of your own, such as orders without a payment, and finds none.
    details:
      - >-
        The short forms `none: orphans` and `none: [orphans, overdrawn]` name the reads. You can also write a request
        to a server in place of its name, as in `none: {sql: db, query: SELECT * FROM stock WHERE n < 0}`. That
        request is called `none`, is
        `read-only`, and has `at-end: only`. If the rule must hold at every moment, add `at-end: also`.
    values: >-
      Null, 0, and an empty string, list or object are empty. The role `write` is optional, and names the requests that
      could break the rule.
    evidence: A read must succeed, and it must follow an acknowledged `write` if any request has that role.
    misses: >-
      The check does not detect a violation that ends between two reads. A system that stores nothing passes, so
      combine this check with one that detects lost writes.
    anomalies: [nonempty-result]
    node: txn-list-append
    example: |
      requests:
        put: {value: $unique, send: {type: txn, txn: [[append, 1, $value]]}, reply: {txn: any}}
        stray:
          read-only: true
          at-end: only
          send: {type: txn, txn: [[r, 2, null]]}
          reply: {txn: any}
          result: $reply.txn.0.2
      check: {none: {read: stray, write: put}}

  idempotent:
    summary: A repeated request gets the same response.
    guarantee: >-
      A request with `twice: true` gets the same response both times. Combine this check with one that examines the
      request's effect.
    values: The responses can have any type. `reply` names the fields to compare.
    evidence: >-
      A request must succeed both times. If this is the only check, different requests must also get different
      responses, which are not merely the values that they sent.
    misses: The check does not detect a repeated or lost effect that the response does not show.
    anomalies: [nonidempotent-response]
    node: log
    example: |
      requests:
        append: {value: $0..999, twice: true, send: {type: log, entry: $value}, reply: {place: int}}
      check: idempotent

  crud:
    summary: What was created can be read and listed, and what was deleted is gone.
    guarantee: >-
      An item can be read and is listed from its creation to its deletion, and not afterwards. No two items have the same
      id or the same name at the same time.
    details:
      - >-
        Several creations may send the same name, to test a unique field or an idempotency key. The check then requires
        only that the name never has two items.
    values: >-
      A `create` sends a name and returns the item's id. `read`, `update` and `delete` follow with `after`, and are about
      the item that their client has created last. A `read` returns the name or null, and an `update` must not change the
      name. A `list` returns all names, and has `at-end: only`.
    evidence: A `create` must be acknowledged. If the workload has a `list`, one must succeed.
    misses: The check ignores the other fields of an item, and the items that no `create` has sent.
    anomalies: [lost-element, resurrected-element, duplicate-value, duplicate-id]
    node: log
    example: |
      requests:
        create: {value: note-$unique, send: {type: log, entry: $value}, reply: {place: int}}
        list: {read-only: true, at-end: only, send: {type: read}, reply: {entries: [text]}}
      check: crud

  long-fork:
    summary: All readers see writes to different keys in one order.
    guarantee: >-
      No two reads show two writes in opposite orders, such that one read has only the first write and the other read
      only the second. Parallel snapshot isolation allows such a long fork, and snapshot isolation does not.
    values: >-
      Each op is a [transaction](#transactions) that either writes one key, or reads all keys of one group. No key may
      be written twice.
    evidence: A transaction must read a value.
    misses: The check does not detect stale reads or lost writes, so Glomers warns you if you use it alone.
    anomalies: [long-fork]
    node: txn-rw-register
    example: |
      requests:
        write: {value: [[w, $unique, 1]], send: {type: txn, txn: $value}, reply: {txn: any}}
        read: {value: [[r, 2, null], [r, 3, null]], send: {type: txn, txn: $value}, reply: {txn: any}}
      check: {long-fork: {group-size: 2}}

  causal-reverse:
    summary: Writes become visible in their real-time order.
    guarantee: >-
      A read that shows a write also shows all writes that were acknowledged before that write began. Strict
      serializability guarantees this, and serializability does not.
    values: Each `write` sends a different value, such as `$unique`. A `read` returns a list of all written values.
    evidence: A read must show a write.
    misses: >-
      The check does not detect stale reads, or the loss of the latest writes, so Glomers warns you if you use it alone.
    anomalies: [causal-reverse]
    node: log
    example: |
      requests:
        write: {value: $unique, send: {type: log, entry: $value}, reply: {place: int}}
        read: {read-only: true, send: {type: read}, reply: {entries: [int]}}
      check: causal-reverse

  list-append:
    summary: Transactions on lists satisfy a consistency model.
    guarantee: >-
      Transactions that append to lists and read them satisfy the [consistency models](#consistency-models) of the test,
      by default strict serializability. Each read reveals the order of all appends to its key, so this check finds more
      anomalies than [`rw-register`](#rw-register).
    values: Each op is a [transaction](#transactions) of `[append, KEY, VALUE]` and `[r, KEY, null]`.
    evidence: A transaction must read a value.
    misses: >-
      The check accepts what the models allow, which includes stale reads unless a model includes real time. It does not
      detect a lost write to a key that nobody reads again.
    anomalies: [cycles, G1a, G1b, internal, lost-update, dirty-update, future-read, incompatible-order,
                duplicate-elements, missed-own-write, nonmonotonic-read, mismatched-answer, unwritten-value,
                cycle-search-timeout, empty-transaction-graph]
    node: txn-list-append
    example: |
      requests:
        txn:
          value: [[r, $0..2, null], [append, $0..2, $unique]]
          send: {type: txn, txn: $value}
          reply: {txn: any}
      check: list-append

  rw-register:
    summary: Transactions on registers satisfy a consistency model.
    guarantee: >-
      Transactions that overwrite and read registers satisfy the [consistency models](#consistency-models) of the test,
      by default strict serializability.
    values: Each op is a [transaction](#transactions) of `[w, KEY, VALUE]` and `[r, KEY, null]`.
    evidence: A transaction must read a value.
    misses: >-
      The check accepts what the models allow, and does not detect a lost write to a key that nobody reads again. It
      also misses anomalies that depend on an order of writes that no read reveals. [Assumptions](#assumptions) let it
      infer more of that order.
    anomalies: [cycles, G1a, G1b, internal, lost-update, cyclic-versions, mismatched-answer, unwritten-value,
                cycle-search-timeout, empty-transaction-graph]
    node: txn-rw-register
    example: |
      requests:
        txn:
          value: [[r, $0..2, null], [w, $0..2, $unique]]
          send: {type: txn, txn: $value}
          reply: {txn: any}
      check: {rw-register: {assume: "writes-follow-reads,sequential-keys"}}

  linearizable:
    summary: An object, such as a register or a queue, behaves like a single copy.
    guarantee: >-
      Each op takes effect at one instant between its request and its response, so stale reads and lost writes are
      anomalies. The [model](#models) says how the object behaves when its ops run one at a time.
    roles: The ops of the [model](#models). Every request must have a role, here or in another check.
    values: The model determines the form of the values.
    evidence: >-
      For most models, a read must follow an acknowledged write. For a register, a `cas` that succeeded and one that
      failed are enough as well. A queue or a stack must return an element, and a client must ask for a mutex that
      another client holds.
    misses: >-
      The check does not detect a write that is lost after the last read of its key, or a queue or stack that wrongly
      claims to be empty. With `multi-register`, it accepts a wrong read of null.
    anomalies: [nonlinearizable, empty-read]
    node: lin-kv
    example: |
      keys: 5
      requests:
        read: {read-only: true, send: {type: read, key: $key}, reply: {value: any}}
        write: {value: $0..4, send: {type: write, key: $key, value: $value}}
        cas: {value: [$0..4, $0..4], send: {type: cas, key: $key, from: $value.0, to: $value.1}}
      check: {linearizable: register}

  broadcast:
    summary: Each broadcast message eventually appears in all reads.
    like: set-full
    guarantee: Each `broadcast` sends one element.
    node: broadcast
    example: |
      requests:
        broadcast: {value: $unique, send: {type: broadcast, message: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {messages: [int]}}
      check: broadcast

  echo:
    summary: Each response repeats its request.
    guarantee: >-
      The field `echo` of each result is the value that the client sent. A failed request counts as a wrong response.
    values: "The result must be an object with the field `echo`, so write `result: $reply`."
    evidence: A request must succeed.
    misses: The check ignores indeterminate requests.
    anomalies: [wrong-echo]
    node: echo
    example: |
      requests:
        echo: {value: $unique, send: {type: echo, echo: $value}, reply: {echo: any}, result: $reply}
      check: echo

  g-counter:
    summary: The replicas of a grow-only counter converge on the right sum.
    like: pn-counter
    guarantee: The two checks differ only in their names.
    node: g-counter
    example: |
      requests:
        add: {value: $1..5, send: {type: add, delta: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {value: int}}
      check: g-counter

  g-set:
    summary: Each element of a grow-only set eventually appears in all reads.
    like: set-full
    guarantee: Each `add` sends one element.
    node: g-set
    example: |
      requests:
        add: {value: $unique, send: {type: add, element: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {value: [int]}}
      check: g-set

  kafka:
    summary: Messages keep their offsets in a log, and consumers skip none.
    guarantee: >-
      Each message has one offset, and each offset has one message. The polls of a client move forward through a log
      without skipping a message, and every acknowledged message is polled in the end.
    roles: None. The check examines only the requests that are named `send` and `poll`.
    values: >-
      A `send` has the value `[[send, KEY, MESSAGE]]` and the result `[[send, KEY, [OFFSET, MESSAGE]]]`. A `poll` has
      the value `[[poll]]` and the result `[[poll, LOGS]]`, where `LOGS` maps each key to a list of `[OFFSET, MESSAGE]`.
      A workload file cannot track a consumer's position, so the [built-in workload](node-protocol.md#kafka) tests
      more than this example does.
    evidence: A poll must return a message.
    misses: The check accepts polls that lag behind.
    anomalies: [lost-write, unseen, duplicate, inconsistent-offsets, poll-skip, nonmonotonic-poll, nonmonotonic-send,
                int-poll-skip, int-nonmonotonic-poll, int-send-skip, int-nonmonotonic-send, precommitted-read, unsent,
                G1a, cycles]
    node: kafka
    example: |
      requests:
        send:
          value: [[send, k, $unique]]
          send: {type: send, key: k, msg: $value.0.2}
          reply: {offset: int}
          result: [[send, k, [$reply.offset, $value.0.2]]]
        poll:
          at-end: only
          value: [[poll]]
          send: {type: poll, offsets: {k: 0}}
          reply: {msgs: any}
          result: [[poll, $reply.msgs]]
      check: kafka

  lin-kv:
    summary: Each key is a linearizable register.
    like: linearizable
    guarantee: It uses the model `cas-register`, and is meant for a workload with `keys`.
    node: lin-kv
    example: |
      keys: 5
      requests:
        read: {read-only: true, send: {type: read, key: $key}, reply: {value: any}}
        write: {value: $0..4, send: {type: write, key: $key, value: $value}}
      check: lin-kv

  pn-counter:
    summary: The replicas of a counter converge on the right sum.
    guarantee: >-
      Each final read is the sum of all acknowledged adds and of any subset of the indeterminate adds. Every other read
      stays within the bounds that the adds so far allow.
    values: >-
      An `add` sends an integer, which may be negative, and a `read` returns an integer. Both must fit into 64 bits.
    evidence: A final read must succeed, and some read must return a value other than 0.
    misses: The check does not detect stale reads before the final reads.
    anomalies: [wrong-sum, counter-too-low, counter-too-high, impossible-read]
    node: pn-counter
    example: |
      requests:
        add: {value: $-5..5, send: {type: add, delta: $value}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {value: int}}
      check: pn-counter

  txn-list-append:
    summary: Transactions on lists satisfy a consistency model.
    like: list-append
    guarantee: It has no options, and ignores requests without a role.
    node: txn-list-append
    example: |
      requests:
        txn:
          value: [[r, $0..2, null], [append, $0..2, $unique]]
          send: {type: txn, txn: $value}
          reply: {txn: any}
      check: txn-list-append

  txn-rw-register:
    summary: Transactions on registers satisfy a consistency model.
    like: rw-register
    guarantee: It has no options, and ignores requests without a role.
    node: txn-rw-register
    example: |
      requests:
        txn:
          value: [[r, $0..2, null], [w, $0..2, $unique]]
          send: {type: txn, txn: $value}
          reply: {txn: any}
      check: txn-rw-register

  unique-ids:
    summary: No id is issued twice.
    guarantee: No two requests return the same result.
    values: The ids can have any type.
    evidence: Two requests must return ids that are not merely the unique values that the clients sent.
    misses: The check does not examine the order of the ids.
    anomalies: [duplicate-id]
    node: unique-ids
    example: |
      requests:
        generate: {send: {type: generate}, reply: {id: any}}
      check: unique-ids

options:
  model:
    type: string
    default: required
    text: The [model](#models) describes the kind of object.
  independent:
    type: "`true`"
    default: off, or on with `keys`
    text: Each value has the form `[key, value]`, and each key is a separate object.
  max-configurations:
    type: positive integer
    default: 10000000
    text: The search for a valid order visits at most this many configurations. Beyond that, the verdict is unknown.
  initial-value:
    type: any
    default: empty, or 0 for a counter
    text: The object, or each key, starts with this value. Set the option if your system starts with data.
  initial-values:
    type: map from key to value
    default: none
    text: "These keys start with their own values, as in `{0: 5, 1: 7}`."
  in-order:
    type: "`true`"
    default: off
    text: The order of elements matters.
    in:
      queue-once: Elements must be dequeued in the real-time order of their enqueues.
      convergence: Final reads that return lists must agree on the order of the elements as well.
  max-staleness-ms:
    type: integer, 0 or more
    default: no limit
    text: >-
      Writes are ordered by real time, and no read may return a value that was overwritten more than this many
      milliseconds before the read began. The limit also applies during faults.
  within:
    type: a time with its unit
    default: "`1 s`"
    text: A read may miss the writes that were acknowledged at most this long before it began.
  at-least:
    type: integer
    default: no limit
    text: The counter is never below this number.
  at-most:
    type: integer
    default: no limit
    text: The counter is never above this number.
  per:
    type: a time with its unit
    default: the whole test
    text: The limit `at-most` applies to the adds in each window of this length.
  sliding:
    type: "`true`"
    default: off
    text: The limit applies to every period of the window's length, wherever it begins.
  accounts:
    type: names, separated by commas
    default: all accounts that reads show
    text: Only these accounts may appear in a read.
  total:
    type: integer
    default: the sum in the first read
    text: The balances in each read must add up to this number.
  negative-balances:
    type: "`true`"
    default: off
    text: Balances may be below 0.
  group-size:
    type: positive integer
    default: the size of the first read
    text: Each read covers this many keys.
  anomalies:
    type: names, separated by commas
    default: none
    text: >-
      These [anomalies](#consistency-models) are prohibited in addition to those that the models prohibit, as in
      `"G1a,G-single"`.
  assume:
    type: names, separated by commas
    default: "`writes-follow-reads`"
    text: The checker may rely on these [assumptions](#assumptions). Your list replaces the default.

models:
  cas-register: >-
    This model is Knossos' version of `register`, in which a read of null has an unknown result and fits every state. A
    workload file uses `register` instead, unless the workload has a request that might delete values. Prefer
    `register`.
  register: >-
    The object holds one value, and starts empty. `cas` sends `[expected, new]`. A read of null has found the register
    empty.
  counter: The object is an integer that starts at 0. `add` sends an integer, which may be negative.
  set: "`add` sends one element, and `read` returns all elements in any order, without duplicates."
  list: "`append` sends one element, and `read` returns all elements in order."
  fifo-queue: "`enqueue` sends one element, and `dequeue` removes and returns the oldest one."
  stack: "`push` sends one element, and `pop` removes and returns the newest one."
  mutex: >-
    The object starts free. `acquire` succeeds only while it is free, and `release` only while it is held. The model
    does not track who holds it.
  map: >-
    `put` sends `[key, value]`, and `remove` sends a key. `get` returns `[key, value]`, or `[key]` if the key has no
    value.
  text: The object is a string that starts empty. `put` replaces the string, `append` extends it, and `get` returns it.
  multi-register: >-
    Each `txn` is an atomic list of `[read, KEY, VALUE]` and `[write, KEY, VALUE]`. A read of null fits every state.

assumptions:
  writes-follow-reads: >-
    If a transaction reads a register and then writes it, the written version is later than the version that was read.
  sequential-keys: >-
    Each register is sequentially consistent, so a process never reads an older version than it has already seen.
  linearizable-keys: >-
    Each register is linearizable, so a read never returns a version that was overwritten before the read began.
  nothing-is-a-value: >-
    A key that a transaction found missing must stay missing until that transaction writes the key. Any other value is
    the anomaly `internal`. This assumption also applies to lists.
