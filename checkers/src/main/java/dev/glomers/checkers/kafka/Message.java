package dev.glomers.checkers.kafka;

import dev.glomers.checkers.edn.ClojureOrder;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.kafka.LogStep.Txn;
import org.jspecify.annotations.Nullable;

/** A message of a log: who sent and polled it, and its positions in {@link Log#order}. */
final class Message {
    static final int NOWHERE = -1;

    final Log log;
    final @Nullable Object value;
    private @Nullable Txn writer;
    private @Nullable Txn firstReader;
    private boolean wasSent;
    private boolean hasFailed;
    private boolean wasPolled;
    private long lastOffset = MessageBatch.UNKNOWN;
    private int where = NOWHERE;
    private int firstPosition = NOWHERE;
    private int lastPosition = NOWHERE;

    Message(Log log, @Nullable Object value) {
        this.log = log;
        this.value = value;
    }

    /** Its position in a set of Clojure: see {@link ClojureOrder}. */
    long rank() {
        return ClojureOrder.rank(value);
    }

    void send(Txn completion) {
        writer = completion;
        wasSent |= completion.isOk();
        hasFailed |= completion.op().type() == OpType.FAIL;
    }

    void poll(Txn completion) {
        firstReader = firstReader == null ? completion : firstReader;
        wasPolled |= completion.isOk();
    }

    /** Notes an offset at which it was reported. Returns false for the same one again, which is nearly always so. */
    boolean moveTo(long offset) {
        boolean isOther = offset != lastOffset;
        lastOffset = offset;
        return isOther;
    }

    /** @param represents whether it represents this position: see {@link Log.Entry} */
    void putAt(int position, boolean represents) {
        where = represents ? position : where;
        firstPosition = firstPosition == NOWHERE ? position : firstPosition;
        lastPosition = position;
    }

    /** The completion that sent the message; the last one if there are several. */
    @Nullable
    Txn writer() {
        return writer;
    }

    /** The first completion that polled the message, even if it failed. */
    @Nullable
    Txn firstReader() {
        return firstReader;
    }

    /** Whether a send of the message was ok. */
    boolean wasSent() {
        return wasSent;
    }

    /** Whether a send of the message failed. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Whether an ok op polled the message. */
    boolean wasPolled() {
        return wasPolled;
    }

    /** The first position at which the message was reported, or {@link #NOWHERE}. */
    int firstPosition() {
        return firstPosition;
    }

    /** The last position at which the message was reported, or {@link #NOWHERE}. */
    int lastPosition() {
        return lastPosition;
    }

    /** The distance to another message of the log; 1 if one of the positions is unknown. */
    long distanceTo(Message other) {
        return where == NOWHERE || other.where == NOWHERE ? 1 : other.where - where;
    }

    /** The values of the messages that represent the positions from here to another message. */
    EdnList valuesUpTo(Message other) {
        return EdnList.copyOf(log.order.subList(where + 1, other.where).stream()
                .map(entry -> entry.messages().get(0).value)
                .toList());
    }
}
