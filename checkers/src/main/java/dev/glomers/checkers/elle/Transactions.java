package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** A history whose clients' ops are transactions: lists of {@link MicroOp}. */
final class Transactions {
    final History history;
    /** All client ops, including invocations. */
    final Selection ops = new Selection();
    /** The completions of transactions that took place. */
    final Selection committed = new Selection();
    /** The completions of transactions that took place or may have. */
    final Selection possible = new Selection();

    /** Some ops of the history. Keeps only their indices, since the history may make a new object for each access. */
    final class Selection extends AbstractList<Op> {
        private final IntList indices = new IntList();

        @Override
        public Op get(int index) {
            return history.ops().get(indices.get(Objects.checkIndex(index, size())));
        }

        @Override
        public int size() {
            return indices.size();
        }
    }

    /** @throws IllegalArgumentException if the value of a client's op is not a transaction */
    Transactions(History history) {
        this.history = history;
        history.clientOps().forEach(op -> {
            // Throws if it is no transaction.
            List<MicroOp> unused = microOps(op);
            ops.indices.add(op.index());
            if (op.type() == OpType.OK) {
                committed.indices.add(op.index());
            }
            if (op.type() == OpType.OK || op.type() == OpType.INFO) {
                possible.indices.add(op.index());
            }
        });
    }

    /** The operations of a transaction. In invocations, and in completions that are not ok, reads have no value. */
    List<MicroOp> microOps(Op op) {
        if (!(op.value() instanceof List<?> list)) {
            throw new IllegalArgumentException(
                    "expected a transaction, a list of operations, found " + Edn.write(OpEdn.toMap(op)));
        }
        List<MicroOp> microOps = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
            microOps.add(MicroOp.of(list.get(i)));
        }
        return microOps;
    }

    /** True for one op of each transaction: its invocation, or its completion in a history without invocations. */
    boolean isFirstRecord(Op op) {
        return op.type() == OpType.INVOKE || history.hasOnlyCompletions();
    }

    void forEachRead(BiConsumer<Op, MicroOp> action) {
        for (Op op : committed) {
            for (MicroOp microOp : microOps(op)) {
                if (microOp.isRead()) {
                    action.accept(op, microOp);
                }
            }
        }
    }

    /** The index of the op that wrote or appended each value, among these ops; if several did, the last one. */
    Writers writers(Predicate<Op> among) {
        Writers writers = new Writers();
        for (Op op : ops) {
            for (MicroOp microOp : among.test(op) ? microOps(op) : List.<MicroOp>of()) {
                if (!microOp.isRead()) {
                    writers.put(microOp.key(), microOp.value(), op.index());
                }
            }
        }
        return writers;
    }
}
