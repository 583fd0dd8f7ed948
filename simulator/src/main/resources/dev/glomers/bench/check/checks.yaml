# Describes each LibraryChecker, CheckerOption, ObjectModel and assumption of Elle, and the checks that are named after
# Maelstrom's workloads, for `glomers help` and the manual. Links are relative to docs/. A test runs each example against
# the example node in "node". Among the anomalies, "cycles" stands for all dependency cycles.

checks:
  queue:
    summary: A queue delivers each element at most once.
    guarantee: >-
      Use this check for a queue that may drop an element, but must never deliver one twice. A dequeue may return only
      elements that a client has enqueued.
    values: An `enqueue` sends one element of any type, and a `dequeue` returns one.
    evidence: A dequeue must return an element.
    misses: Lost elements and a wrong order go unnoticed. Use `queue-once` to find them.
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
      Use this check for a queue that redelivers. Each acknowledged element must reach a client at least once, even if a
      dequeue times out. A dequeue may return only elements that a client has enqueued.
    values: >-
      An `enqueue` sends one element of any type, a `dequeue` returns one, and a `drain` returns a list of all remaining
      elements.
    evidence: >-
      A client must receive an element. If elements remain in the queue at the end, a `drain` must succeed. No `drain`
      may then be indeterminate, because it could have removed those elements.
    misses: Duplicates and a wrong order go unnoticed. Use `queue-once` to find them.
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
    guarantee: Each acknowledged element must leave the queue exactly once. For a FIFO queue, add the option `in-order`.
    values: >-
      An `enqueue` sends one element of any type, a `dequeue` returns one, and a `drain` returns a list of all remaining
      elements.
    evidence: An element must leave the queue. If the workload has a final `drain`, one must succeed.
    misses: >-
      Without a `drain`, lost elements go unnoticed. The check also allows one missing element for each indeterminate
      dequeue, because that dequeue may have removed the element.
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
      A read must include every add that was acknowledged before the read began. If your counter is only eventually
      consistent, use `pn-counter` instead.
    details:
      - >-
        To find overselling, give the counter a limit, as in `{counter: {add: [restock, sell], read: stock, at-least:
        0}}`. The check then reports a read beyond the limit. It also reports an acknowledged add that must have crossed
        the limit, no matter which concurrent or indeterminate adds took effect. If your system turns an add down,
        describe that response under the request's `refused`. Otherwise, the add counts as acknowledged.
      - >-
        A counter with a limit needs no `read`, because the check can count the acknowledged adds. For example,
        `{counter: {add: call, at-most: 20}}` checks a quota, and `{counter: {add: sell, initial-value: 50, at-least:
        0}}` checks a stock.
      - >-
        To test a rate limiter, add `per`, as in `{counter: {add: call, at-most: 20, per: 1 s}}`. Reads are then
        ignored. The check does not know where your windows begin, so it allows 20 calls for each window that a period
        can overlap. For example, 40 calls within half a second pass. This suits fixed windows and token buckets, but a
        small excess shows only in a test that lasts for many windows. With `sliding: true`, no period of one second may
        have more than 20 calls.
    values: >-
      An `add` sends an integer, which may be negative, and a `read` returns an integer. Both must fit into 64 bits.
    evidence: >-
      A read must follow an acknowledged add, and some read must return a value other than the initial one. Without
      reads, or with `per`, the clients must ask for more than the limit allows.
    misses: >-
      Concurrent and indeterminate adds can hide a small error. The check computes the lowest and the highest possible
      sum for each read, and accepts any number between them.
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
      This is the simplest check for lost writes. Clients add elements, and read the set at the end. The last read and
      all final reads must contain every element that was acknowledged before the read began. They must not contain an
      element that nobody sent.
    values: An `add` sends one element of any type, and a `read` returns a list of all elements.
    evidence: A read must follow an acknowledged add.
    misses: >-
      Stale reads before the last read go unnoticed. Give the workload a final read (`at-end`), because an element that
      is added after the last read is never checked.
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
      Once an element has been acknowledged or read, it must eventually appear in every read, and stay there. Metrics
      such as `stable-latency.p50` say how long that took.
    values: >-
      An `add` sends one element, and a `read` returns a list of all elements. The role `broadcast` can take the place
      of `add`.
    evidence: A read must follow an acknowledged add.
    misses: >-
      Stale reads are measured, but do not fail the test. Without the test option `strict`, the check also misses elements
      that nobody added, or that appear twice in a read.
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
      Use this check for an observed-remove set, in which a removal cancels only the adds that its node has seen. The
      final reads must agree. An element must be present if a client added it after all its removals had ended. An
      element that was certainly removed must be absent.
    values: >-
      An `add` and a `remove` each send one element, and a `read` returns a list of all elements. Draw the elements from
      a small range, so that removals find them.
    evidence: A final read must succeed, and some read must return an element.
    misses: Only the final reads must be up to date.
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
      another name, write `result: {token: $reply.NAME}`. Tokens should be numbers or strings of digits. Other strings
      work only if they grow in alphabetical order.
    evidence: A client must ask for a lock that another client holds, or two acquires must return tokens.
    misses: A server may refuse a free lock and still pass.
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
    misses: A server may refuse a free resource and still pass.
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
    guarantee: >-
      Clients ask the nodes for the current leader and term. If two responses have the same term, they must name the
      same leader.
    values: >-
      The result is an object with the fields `leader` and `term`. If `leader` is null or an empty string, the node
      knows no leader.
    evidence: A node must name a leader.
    misses: >-
      A leader that is outdated or does no work goes unnoticed. A node may keep naming an old leader, as long as it also
      names the old term.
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
        To let the check find lost transfers, give the value of each `transfer` the fields `from`, `to` and `amount`.
        Create the accounts in `setup`, because a request with the role `open` turns this part of the check off.
      - >-
        The check starts from the balances in the first read. Every acknowledged transfer that began after that read
        must show in the final balances. Earlier transfers and indeterminate ones may or may not show. So if your system
        skips a transfer, for example for lack of money, it must refuse the request.
    values: A `read` returns an object that maps each account to an integer balance.
    evidence: Two reads must show different balances.
    misses: >-
      Only the final reads must be up to date. Without a final read, a transfer that is lost completely goes unnoticed,
      because the total stays right. Two lost transfers can also cancel each other out.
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
    guarantee: >-
      Each acknowledged entry must appear in the log once, and keep its position. If one append was acknowledged before
      another began, its entry must come first.
    values: Each `append` sends a different entry, such as `$unique`. A `read` returns a list of all entries in order.
    evidence: A final read must succeed.
    misses: Only the final reads must be up to date. An earlier read may show any prefix of the log.
    anomalies: [forked-log, lost-element, duplicate-value, unexpected-value, reordered-element]
    node: log
    example: |
      requests:
        append: {value: $unique, send: {type: log, entry: $value}, reply: {place: int}}
        read: {read-only: true, at-end: also, send: {type: read}, reply: {entries: [int]}}
      check: append-only

  convergence:
    summary: The replicas of an eventually consistent register or map converge.
    guarantee: >-
      All final reads must return the same value, and that value must come from a write that could have been the last
      one.
    details:
      - >-
        With logical clocks or during a partition, an earlier write can win against a later write by another client. The
        check allows that, and reports only three anomalies. `divergence` means that the final reads differ.
        `unexpected-value` means that nobody wrote the final value, or that there is no value despite an acknowledged
        write. `stale-read` means that one client wrote A and then B, both writes were acknowledged, and the final value
        is A. A cache that is never invalidated causes `stale-read`, and so do timestamps that go backwards.
      - >-
        To require only that the final reads agree, give no request the role `write`. That suits a register that keeps
        the greatest value rather than the latest. The check does the same if reads return lists or objects that no
        client wrote as a whole, as the reads of a replicated set do.
    values: >-
      A `write` sends a value of any type, and a `read` returns one. If writes have the value `[key, value]` and reads
      return an object with all keys, the rules apply to each key.
    evidence: A final read must succeed. In addition, some read must return a written value, or two reads must differ.
    misses: >-
      By default, only the final reads must be up to date. A write may also lose against an earlier write by another
      client. The option `max-staleness-ms` closes both gaps.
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
      Use this check for a cache or a read replica. Suppose that a write of A is acknowledged, and a client then writes
      B. With `within: 2 s`, a read may return A only if the read begins at most 2 s after B was acknowledged. The limit
      also applies during faults.
    values: >-
      A `write` sends a value of any type, and a `read` returns one in the same form. Give the role `write` to every
      request that changes the value. A deletion is a write of null.
    evidence: A read must begin more than `within` after an acknowledged write.
    misses: >-
      Repeated values and frequent writes can hide a stale read. So write `$unique` values, and add a final read in case
      each write repairs the cache. The value of an indeterminate write never counts as stale. A history does not record
      the initial value, so reads may show one value that nobody wrote, until the first write is due.
    anomalies: [staleness-exceeded, unexpected-value]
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
      has none. A typical effect is a payment, which a [mock](application.md#mock-a-dependency) can record. An
      effect that a refund has [undone](workload-file.md#undoing-an-effect) does not count.
    values: >-
      Each `request` sends a different value, such as `$unique`. `effects` returns a list that has this value once for
      each effect. It can be a request or the route of a mock.
    evidence: The effects must be read after an acknowledged request.
    misses: An effect after the last read of `effects` goes unnoticed.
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
      Use this check if your system writes to two places, such as a table of orders and a stream of events. In the end,
      each element must be in both places or in neither. The rule includes indeterminate requests, so it finds a crash
      between the two writes.
    details:
      - >-
        Each list is the result of a request, or the effects that a route of a [mock](workload-file.md#mocks) has
        recorded. The short form `same: [orders, events, charge]` compares the first list with each of the others.
    values: >-
      `first` and `second` return lists, and have `at-end: only`. Order and repetitions do not matter, and `"7"` equals
      `7`. If `request` names the request that sends the elements, a failure shows that request too.
    evidence: A final read of each list must succeed, and the lists must not be empty.
    misses: An element that is lost from both lists goes unnoticed. Add the check `once` or `set` to find that.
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
      Use this check for an invariant of your own. Write a `read` that searches for violations, such as orders without a
      payment. The test fails if the read finds anything.
    details:
      - >-
        The short forms `none: orphans` and `none: [orphans, overdrawn]` name the reads. You can also write a request
        to a server in place of its name, as in `none: {sql: db, query: SELECT * FROM stock WHERE n < 0}`. That
        request is called `none`, is
        `read-only`, and has `at-end: only`. If the rule must hold at every moment, add `at-end: also`.
    values: >-
      Null, 0, and an empty string, list or object are empty. The role `write` is optional, and names the requests that
      could break the rule.
    evidence: >-
      A read must succeed. If the workload has a request with the role `write`, the read must follow an acknowledged
      write.
    misses: >-
      A system that stores nothing passes. So combine this check with one that finds lost writes. A violation that
      begins and ends between two reads also goes unnoticed.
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
      A client sends each request that has `twice: true` two times, and must get the same response both times.
    values: The responses can have any type. `reply` names the fields to compare.
    evidence: >-
      A request must succeed both times. If this is the only check, different requests must also get different
      responses, and a response must do more than echo the value that was sent. Otherwise, a server without any state
      would pass.
    misses: Only responses are compared, and not effects. To find a repeated or lost effect, add a check such as `once`.
    anomalies: [nonidempotent-response]
    node: log
    example: |
      requests:
        append: {value: $0..999, twice: true, send: {type: log, entry: $value}, reply: {place: int}}
      check: idempotent

  crud:
    summary: What was created can be read and listed, and what was deleted is gone.
    guarantee: >-
      From its creation until its deletion, an item must be readable and appear in the list. After its deletion, it must
      be gone. No two items may have the same id or the same name at the same time.
    details:
      - >-
        To test a unique field or an idempotency key, let several creations send the same name. For such a name, the
        check requires only that two items never have it at once.
    values: >-
      A `create` sends a name and returns the id of the new item. Use `after` to let `read`, `update` and `delete`
      follow it. These requests refer to the item that their client created last. A `read` returns the name or null, and
      an `update` must not change the name. A `list` returns all names, and needs `at-end: only`.
    evidence: A `create` must be acknowledged. If the workload has a `list`, one must succeed.
    misses: Only the id and the name of an item are checked. Items that the workload did not create are ignored.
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
      Suppose that one client writes x and another writes y. In a long fork, one read sees only x, and another read sees
      only y, so the readers disagree about which write came first. Snapshot isolation prohibits this, but parallel
      snapshot isolation allows it.
    values: >-
      Each operation is a [transaction](checks.md#transactions) that either writes one key, or reads a fixed group of keys. No
      key may be written twice.
    evidence: A transaction must read a value.
    misses: Stale reads and lost writes go unnoticed. Glomers therefore warns you if you use this check alone.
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
      If write A was acknowledged before write B began, every read that shows B must also show A. Strict serializability
      guarantees this, but serializability does not.
    values: Each `write` sends a different value, such as `$unique`. A `read` returns a list of all written values.
    evidence: A read must show a write.
    misses: >-
      Stale reads and the loss of the latest writes go unnoticed. Glomers therefore warns you if you use this check
      alone.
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
      Clients run transactions that append to lists and read them. The transactions must satisfy the test's [consistency
      models](checks.md#consistency-models), by default strict serializability. Each read reveals the order of all appends to its
      key, so this check finds more anomalies than `rw-register`.
    details:
      - >-
        The results `cycle-search-timeout` and `empty-transaction-graph` prove no violation. If the check finds nothing
        else, they make the verdict unknown.
    values: Each operation is a [transaction](checks.md#transactions) of `[append, KEY, VALUE]` and `[r, KEY, null]`.
    evidence: A transaction must read a value.
    misses: >-
      A lost write goes unnoticed if nobody reads its key again. The test's consistency models decide which anomalies
      count. For example, a stale read fails only a model that includes real time.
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
      Clients run transactions that overwrite and read registers. The transactions must satisfy the test's [consistency
      models](checks.md#consistency-models), by default strict serializability.
    details:
      - >-
        The results `cycle-search-timeout` and `empty-transaction-graph` prove no violation. If the check finds nothing
        else, they make the verdict unknown.
    values: Each operation is a [transaction](checks.md#transactions) of `[w, KEY, VALUE]` and `[r, KEY, null]`.
    evidence: A transaction must read a value.
    misses: >-
      Reads reveal only part of the order of writes, which hides some anomalies. [Assumptions](checks.md#assumptions) let the
      check infer more of that order. A lost write goes unnoticed if nobody reads its key again. The test's consistency
      models decide which anomalies count. For example, a stale read fails only a model that includes real time.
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
      Each operation must appear to take effect at one instant between its request and its response. Stale reads and
      lost writes are therefore anomalies. The option `model` says which kind of object to expect, as in `{linearizable:
      register}`.
    roles: >-
      The operations of the model, such as `read`, `write` and `cas` for a register. Every request must have a role,
      here or in another check.
    values: The model determines the form of the values.
    evidence: >-
      For most models, a read must follow an acknowledged write. A register needs no read if one `cas` succeeded and
      another failed. A queue or a stack must return an element. For a mutex, a client must ask for it while another
      client holds it.
    misses: A lost write goes unnoticed if nobody reads its key again.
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
    misses: Requests that time out are ignored. So are all other indeterminate requests.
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
      A workload file cannot track a consumer's position, so the built-in workload `kafka` tests more than the example
      does.
    evidence: A poll must return a message.
    misses: Polls may lag behind the end of the log.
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
    guarantee: The model is always `cas-register`, and the workload should have `keys`.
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
      Use this check for an eventually consistent counter. Each final read must be the sum of all acknowledged adds,
      plus any of the indeterminate ones. An earlier read must lie between the lowest and the highest sum that the adds
      so far could give.
    values: >-
      An `add` sends an integer, which may be negative, and a `read` returns an integer. Both must fit into 64 bits.
    evidence: A final read must succeed, and some read must return a value other than 0.
    misses: Only the final reads must be up to date.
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
    guarantee: This version has no options, and examines only the requests with the role `txn`.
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
    guarantee: This version has no options, and examines only the requests with the role `txn`.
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
    evidence: Two requests must return ids. An id that merely echoes a unique value of the request does not count.
    misses: The order of the ids is not checked.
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
    text: The kind of object, such as `register` or `fifo-queue`.
  independent:
    type: "`true`"
    default: off, or on with `keys`
    text: Each value has the form `[key, value]`, and each key is a separate object.
  max-configurations:
    type: positive integer
    default: 10000000
    text: The most states that the search for a valid order may visit. If the search needs more, the verdict is unknown.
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
      For how many milliseconds reads may still return an overwritten value. With this option, real time decides which
      of two writes is the later one. The limit also applies during faults.
  within:
    type: a time with its unit
    default: "`1 s`"
    text: For how long after its acknowledgement a write may be missing from reads.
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
    text: The length of a rate limiter's window. `at-most` then limits the adds in each window.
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
      Further anomalies to prohibit, as in `"G1a,G-single"`. They add to those that the [consistency
      models](checks.md#consistency-models) prohibit. A general name covers its special cases, so `G1` means `G1a`, `G1b` and
      `G1c`.
  assume:
    type: names, separated by commas
    default: "`writes-follow-reads`"
    text: The checker may rely on these [assumptions](checks.md#assumptions). Your list replaces the default.

models:
  cas-register: >-
    Knossos' version of `register`, which accepts a read of null at any time. That can hide a lost write, so prefer
    `register`. In a workload file, Glomers accepts such reads only if some request has no role and might delete values.
  register: >-
    A single value that clients read, write and compare-and-set. `cas` sends `[expected, new]`. The register starts
    empty, and a read of an empty register returns null.
  counter: An integer that starts at 0. `add` sends an integer, which may be negative.
  set: A set that only grows. `add` sends one element, and `read` returns all elements in any order, without duplicates.
  list: A list that only grows at its end. `append` sends one element, and `read` returns all elements in order.
  fifo-queue: >-
    A first-in, first-out queue. `enqueue` sends one element, and `dequeue` removes and returns the oldest one.
  stack: A last-in, first-out stack. `push` sends one element, and `pop` removes and returns the newest one.
  mutex: >-
    A lock that starts free. `acquire` succeeds only while the lock is free, and `release` only while it is held. The
    model does not track who holds the lock.
  map: >-
    A map whose keys can be removed. `put` sends `[key, value]`, and `remove` sends a key. `get` returns `[key, value]`,
    or `[key]` if the key has no value.
  text: A string that starts empty. `put` replaces the string, `append` extends it, and `get` returns it.
  multi-register: >-
    Several registers that transactions read and write. Each `txn` is an atomic list of `[read, KEY, VALUE]` and
    `[write, KEY, VALUE]`. In a workload, a read of null has found no value. In a history from Knossos, its result is unknown.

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
