package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.text.Sentences;

/**
 * The advice that may follow a cause. The comment of each hint says what must have been observed, beyond the symptom.
 * {@code HintsIT} has a node that gets the hint, and one with the same symptom for another reason, which does not.
 */
enum Hint {
    // Messages between nodes.

    /** A message with the value was lost and not repeated, while its sender and its receiver kept working. */
    RESEND("send it again%s until %s has acknowledged it"),
    /** Each pause between three or more lost attempts was much longer than the one before. */
    LIMIT_BACKOFF("the pauses between the retries grew, so limit the retry timer to a second or two"),
    /** The sender had been repeating lost messages, and stopped when a response to another one arrived. */
    ACKNOWLEDGE_OWN_VALUES("if that response ended the retries, let it acknowledge only the values in its request"),
    /** A node that kept working was silent with something to send, until a message arrived, or it only ever sent upon one. */
    USE_TIMER("send pending messages on a timer, and not only when a message arrives"),
    /** All messages of a node with the value to the node without it had the same number of items, and more than one. */
    FLUSH_BATCHES("each batch from %s to %s had %s values, so also flush batches on a timer"),
    /** Values reached the neighbours of their first node, and none of a sample was passed on from there. */
    RELAY("pass on the values from other nodes too, or send each value to all nodes"),
    /** An update arrived more than once at the node that applied it more than once. */
    IGNORE_REPEATS("give each update a unique id, and ignore an id that the node has already applied"),
    /** A request failed after a message was lost, and other requests had succeeded only after hearing from a node. */
    DO_NOT_WAIT("to stay available when messages are lost, answer without waiting for another node"),

    // The process of a node.

    /** The node was restarted between having something and lacking it. */
    STORE_DURABLY("a restart empties the node's memory, so store %s durably before responding"),
    /**
     * A node fell silent with a request of its own, and left its stdin unread. It either got no response, or had never got past
     * such a request.
     */
    KEEP_READING("if the loop that reads messages waits for this response, wait for it elsewhere"),
    /** All unanswered requests came right behind another message, which chance does not explain. */
    HANDLE_EACH_LINE(
            "one read of stdin can return several lines, so handle each of them before you wait for more input"),
    /** A node without services gave out numbers twice, but only ever to requests that it served at the same time. */
    ONE_STEP("%s in one step, under a lock"),
    /** Nodes returned each other's data, which no guess explains, and the test had no messages between them. */
    SHARE_IN_MESSAGES(
            "share data in messages, since the test's latency and partitions do not apply to files or sockets"),

    // Key-value services.

    /** The node answered without having read a key since the missing value was stored there. */
    READ_SHARED("read what the other nodes have stored, instead of answering from the node's own copy"),
    /** The last read before the wrong response got an old value from seq-kv. */
    WRITE_BEFORE_READ("if this read must be current, write a new value to any key before it"),
    /** Another service than lin-kv let a cas succeed on an old value, or lww-kv returned one before the wrong response. */
    USE_LIN_KV("if the node needs the newest value, use lin-kv"),
    /** A write replaced a value that its node had not read. */
    USE_CAS("change the key with cas instead of write, and read it again if that fails"),
    /** Several requests met a failed cas, and none of them tried another one. */
    RETRY_CAS("when a cas fails, read again and retry, and answer only after one has succeeded"),
    /** A cas was repeated with a new "from" and the same "to". */
    RECOMPUTE("compute the new value again after each read"),
    /** A cas failed again and again, and the node did not read its key in between. */
    READ_AGAIN("read the key again before each retry"),
    /** The last response of a service to the node was that the key does not exist. */
    CREATE_KEY("treat a key that does not exist as empty, and give a cas create_if_not_exists"),
    /** The node went on before the response to a successful change had arrived, and made that change again. */
    RETRY_ONLY_AFTER_ERROR("a request that timed out may have succeeded, so retry only after an error"),
    /** The failed cas requests of a node add up to exactly what is missing of its additions. */
    KEEP_PENDING("keep each addition pending until a cas that contains it has succeeded"),

    // Ids.

    /** The ids are a linear function of the times of their requests. */
    COUNT_INSTEAD_OF_CLOCK("several requests fit into one tick, so make each id from the node's own id and a counter"),
    /** Two clients got the same id, and each id of that node contains the msg_id of its request. */
    COUNT_INSTEAD_OF_MSG_ID("each client counts its own msg_id, so make each id from the node's own id and a counter"),
    /** The ids are above 2^53, and all are floating-point numbers. */
    AVOID_ROUNDING("if the ids differ before they are rounded, compute them exactly and send strings"),
    /** From the first duplicate on, the ids of a node repeat with a period of more than one. */
    DO_NOT_WRAP("use a counter that does not wrap around"),
    /** The ids of a node only rise, and two nodes begin with different ones. */
    SEPARATE_RANGES("keep the node's id and the counter apart in the id, as in \"n1-17\""),
    /** Two nodes give out the same sequence. */
    ADD_NODE_ID("put the node's own id into each id"),
    /** The ids are short, and rise about as often as they fall. */
    MORE_RANDOM_BITS("short random ids collide. Use 128 random bits, or the node's id and a counter"),

    // Sets and counters.

    /** A node had the value, and its next read returned exactly the values of a message that lacked it. */
    MERGE_SETS("merge the values that arrive into the node's set, instead of replacing the set"),
    /** A replay of the node's messages with a rule that drops or repeats additions gives the node's reads. */
    SUM_PER_NODE("keep a sum for each node, merge each with max, and add them up for a read"),
    /** A node went on from a lower sum that a message had under the node's own name. */
    MERGE_WITH_MAX("a message can have older sums, so merge each with max instead of overwriting it"),
    /** A replay that ignores messages with a known id gives the node's reads, and two additions had the same id. */
    IDENTIFY_BY_ORIGIN("recognize a repeated addition by its first node together with a counter of that node"),

    // Logs.

    /** The offsets of two nodes conflict, and most sends were answered without hearing from a node or a service. */
    ONE_SOURCE("let one node assign all offsets of a key, or claim each with a cas in lin-kv"),
    /** Many offsets of a poll are in exactly the order that Maelstrom gives the keys of an object. */
    SORT_KEYS(
            "an object of more than %s keys arrives in another order than it was sent, so sort its keys, or use an array"),
    /** No poll returned the offset that it asked for, although a node had that message. */
    INCLUDE_OFFSET("a poll includes the requested offset, so compare with >= instead of >"),
    /** A poll skipped an offset whose message was not yet stored, or had not yet reached the node. */
    STOP_AT_GAP("end a poll at the first missing offset, since its message may still be on its way"),
    /** Several polls skipped their first messages, and all of those had the same length. */
    OLDEST_FIRST("if a poll is limited to %s messages, return the oldest, and not the newest"),
    /** All polls that skipped messages began at a committed offset. */
    KEEP_COMMITTED("keep those for other clients, and begin a poll at the requested offset"),
    /** The offsets of the key have gaps, and the poll began with the message whose position is the requested offset. */
    SEARCH_OFFSET("this key's offsets have gaps, so search for the offset instead of using it as an index"),
    /** All polls begin with the same offset, even one that asked for a higher one. */
    NUMBER_IN_WHOLE_LOG("every poll numbers its messages from %s. Return their offsets in the whole log"),

    // Transactions.

    /** A transaction that reads an unwritten key got the error key-does-not-exist, and no read ever returned null. */
    NULL_FOR_MISSING_KEY("a read of a key without a value must succeed, and return null"),
    /** A write of a failed transaction was read, and its node had not failed it for lack of a response. */
    WRITE_LAST("apply and send a transaction's writes only when it can no longer fail"),
    /** A read returned what its own transaction wrote in a later step. */
    STEPS_IN_ORDER("execute the steps in their order, and copy each value at the time of its read"),
    /** Reads returned values, but never one that their own transaction had written. */
    READ_OWN_WRITES("let a read look at the transaction's own earlier writes before it looks at the store"),
    /** The value came from a transaction that ran on the same node at the same time, or in a message during the reader. */
    LOCK_TRANSACTION("hold one lock for the whole transaction, and while applying another node's writes"),
    /** In the middle of a transaction, a read returned what another one had written to a key of a service. */
    USE_SNAPSHOT("separate requests are not isolated. Work on a snapshot, and commit it with one cas"),
    /** A write left its node without the rest of its transaction, or two transactions read each other's writes. */
    COMMIT_AT_ONCE("buffer a transaction's writes, and publish their final values together at its end"),
    /** One message brought two writes to a key, and a read returned the first. */
    LAST_WRITE_WINS("send only the last write to each key, or apply all at once and let the last one win"),

    // Limits on latency.

    /** All messages followed the suggested topology, in which some nodes are more than two hops apart. */
    CHOOSE_NEIGHBOURS("a node may ignore the topology and choose its own neighbours, as in a star%s"),
    /** The nodes chose their own links, over which some are more than two hops apart. */
    FEWER_HOPS("connect the nodes in fewer hops, as in a star or a flat tree");

    private final String format;

    Hint(String format) {
        this.format = format;
    }

    /** The words, with {@code %s} for each detail. */
    String format() {
        return format;
    }

    Sentences after(String cause, Object... details) {
        return Sentences.withHint(cause, format.formatted(details));
    }

    /** The cause, which is followed by this hint only if its evidence was observed. */
    Sentences afterIf(boolean isObserved, String cause, Object... details) {
        return isObserved ? after(cause, details) : none(cause);
    }

    static Sentences none(String cause) {
        return new Sentences(cause, "");
    }
}
