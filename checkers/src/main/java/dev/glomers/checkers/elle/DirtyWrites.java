package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Write dependencies inside transactions: a transaction that reads a value and then writes the register overwrites that
 * value, at any position in the transaction, even if it later overwrites its own write. Elle only looks at the first
 * read and the last write of a register, and misses transactions whose writes are interleaved (jepsen-io/maelstrom,
 * issue 56).
 *
 * <p>This is sound under the assumption that Maelstrom makes too (writes follow reads in a transaction): a transaction
 * never writes a value older than one that it read from the same register. If writes are not interleaved, the
 * transactions have an order in which all writes of one to a register come before all writes of the next. Each of these
 * dependencies then leads to a later transaction, so there is no cycle of writes. As in Elle's checker of lists, writes
 * that the same transaction overwrites count. This rules out P0 of Berenson et al. ("A Critique of ANSI SQL Isolation
 * Levels", 1995); Adya's G0 only looks at the last writes.
 *
 * <p>Ignores transactions that may not have taken place.
 */
final class DirtyWrites implements Dependencies {
    private final RegisterIndex index;
    /** The writer of each value, including values that it overwrote itself. */
    private final Writers writers;

    /** A write that replaces a value of another transaction. */
    private record Overwrite(MicroOp read, MicroOp write, int writer) {}

    DirtyWrites(RegisterIndex index) {
        this.index = index;
        writers = index.transactions.writers(RegisterIndex::tookEffect);
    }

    @Override
    public void link(GraphBuilder graph) {
        for (Op op : index.transactions.committed) {
            overwrites(op).forEach(each -> graph.link(each.writer(), op.index(), Relation.WW));
        }
    }

    private List<Overwrite> overwrites(Op op) {
        List<Overwrite> found = new ArrayList<>();
        List<MicroOp> microOps = index.transactions.microOps(op);
        for (int i = 0; i < microOps.size(); i++) {
            MicroOp read = microOps.get(i);
            int writer = read.isRead() ? writers.get(read.key(), read.value()) : Writers.NOBODY;
            if (writer != Writers.NOBODY && writer != op.index()) {
                microOps.subList(i + 1, microOps.size()).stream()
                        .filter(later -> !later.isRead() && Objects.equals(later.key(), read.key()))
                        .findFirst()
                        .ifPresent(write -> found.add(new Overwrite(read, write, writer)));
            }
        }
        return found;
    }

    @Override
    public Optional<Dependency> explain(Op first, Op second) {
        if (!RegisterIndex.tookEffect(second)) {
            return Optional.empty();
        }
        return overwrites(second).stream()
                .filter(each -> each.writer() == first.index())
                .findFirst()
                .map(each -> dependency(first, second, each.read(), each.write()));
    }

    private Dependency dependency(Op first, Op second, MicroOp read, MicroOp write) {
        @Nullable Object key = read.key();
        return Dependency.ofData(
                Relation.WW,
                key,
                read.value(),
                write.value(),
                index.position(first, MicroOp.WRITE, key, read.value()),
                index.position(second, MicroOp.WRITE, key, write.value()),
                (a, b) -> a + " wrote key " + Edn.write(key) + " = " + Edn.write(read.value()) + ", and " + b
                        + " read that before it wrote " + Edn.write(write.value()));
    }
}
