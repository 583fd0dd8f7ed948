package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which committed transactions read and wrote each value of each register, as other transactions see it. */
final class RegisterIndex {
    final Transactions transactions;
    private final VersionIds versions = new VersionIds();
    private final IntLists readers = new IntLists();
    private final IntLists writers = new IntLists();

    /**
     * What others can notice of a transaction: by key, in the order of use, what it read before it wrote there, and its
     * last write.
     */
    record Access(Map<@Nullable Object, @Nullable Object> reads, Map<@Nullable Object, @Nullable Object> writes) {}

    RegisterIndex(Transactions transactions) {
        this.transactions = transactions;
        for (Op op : transactions.committed) {
            Access access = access(op);
            access.reads().forEach((key, value) -> readers.add(versions.add(key, value), op.index()));
            access.writes().forEach((key, value) -> writers.add(versions.add(key, value), op.index()));
        }
    }

    Access access(int index) {
        return access(transactions.history.ops().get(index));
    }

    Access access(Op op) {
        // Most transactions touch only a few keys.
        Access access = new Access(new LinkedHashMap<>(4), new LinkedHashMap<>(4));
        for (MicroOp microOp : transactions.microOps(op)) {
            if (!microOp.isRead()) {
                access.writes.put(microOp.key(), microOp.value());
            } else if (!access.writes.containsKey(microOp.key()) && !access.reads.containsKey(microOp.key())) {
                access.reads.put(microOp.key(), microOp.value());
            }
        }
        return access;
    }

    /** Whether this is the completion of a committed transaction. */
    static boolean tookEffect(Op op) {
        return op.isClient() && op.type() == OpType.OK;
    }

    IntList readers(@Nullable Object key, @Nullable Object value) {
        return readers.get(versions.get(key, value));
    }

    IntList writers(@Nullable Object key, @Nullable Object value) {
        return writers.get(versions.get(key, value));
    }

    /**
     * The transaction that wrote this value, or {@link Writers#NOBODY}, as for the initial one. Throws an exception if
     * several did.
     */
    int writer(@Nullable Object key, @Nullable Object value) {
        IntList all = writers(key, value);
        if (all.size() > 1) {
            throw new IllegalArgumentException("expected each value to be written by one transaction, found value "
                    + Edn.write(value) + " of key " + Edn.write(key) + " written by " + all.size());
        }
        return all.isEmpty() ? Writers.NOBODY : all.get(0);
    }

    /** The position of an operation in a transaction; -1 if it isn't there. */
    long position(Op op, String f, @Nullable Object key, @Nullable Object value) {
        return transactions.microOps(op).indexOf(new MicroOp(f, key, value));
    }
}
