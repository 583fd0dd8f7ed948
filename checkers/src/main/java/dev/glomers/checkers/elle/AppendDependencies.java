package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Dependencies between transactions over lists, among those that took place or may have. A version of a list is
 * identified by its last element, or by {@link #INITIAL}; a transaction by the index of its completion.
 */
final class AppendDependencies implements Dependencies {
    /** The version of a list before the first append. */
    private static final Object INITIAL = Keyword.of("elle.list-append/init");
    /** A version that nobody wrote or read. Elle treats the elements null and false as if there were none. */
    private static final Object NONE = new Object();

    private static final int NOBODY = -1;
    private static final int NOWHERE = -1;

    private final Transactions transactions;
    /** For each key the versions that transactions read, in their order. */
    private final Map<@Nullable Object, List<?>> orders = new LinkedHashMap<>();

    private final VersionIds versions = new VersionIds();
    /** For each version its position in the order; NOWHERE if nobody read it. */
    private final IntList positions = new IntList();

    private final IntList writers = new IntList();
    private final IntLists readers = new IntLists();

    /** For each read its transaction and its version. */
    private final IntList reads = new IntList();

    private final IntList readVersions = new IntList();
    /** For each append its transaction and the version before. */
    private final IntList appends = new IntList();

    private final IntList previousVersions = new IntList();

    /** @param read the versions that the possible transactions read */
    AppendDependencies(Transactions transactions, AppendedVersions read) {
        this.transactions = transactions;
        for (Op op : transactions.possible) {
            for (MicroOp microOp : transactions.microOps(op)) {
                orders.computeIfAbsent(microOp.key(), key -> order(key, read));
                see(op, microOp);
            }
        }
    }

    private List<?> order(@Nullable Object key, AppendedVersions read) {
        List<?> order = read.order(key);
        for (int i = 0; i < order.size(); i++) {
            positions.set(number(key, order.get(i)), i);
        }
        return order;
    }

    private void see(Op op, MicroOp microOp) {
        Object key = microOp.key();
        Object version = version(microOp);
        int number = number(key, version);
        if (!microOp.isRead()) {
            writers.set(number, op.index());
            appends.add(op.index());
            previousVersions.add(number(key, previous(microOp)));
            return;
        }
        reads.add(op.index());
        readVersions.add(number);
        if (op.type() == OpType.OK || microOp.value() != null) {
            readers.add(isTruthy(version) ? number : number(key, INITIAL), op.index());
        }
    }

    private int number(@Nullable Object key, @Nullable Object version) {
        int number = versions.add(key, version);
        if (number == writers.size()) {
            positions.add(NOWHERE);
            writers.add(NOBODY);
        }
        return number;
    }

    /** The version that this operation read or wrote. */
    private static @Nullable Object version(MicroOp microOp) {
        if (!microOp.isRead()) {
            return microOp.value();
        }
        return microOp.value() instanceof List<?> list && !list.isEmpty() ? list.get(list.size() - 1) : INITIAL;
    }

    /** Clojure's idea of truth: Elle treats null and false as missing elements. */
    private static boolean isTruthy(@Nullable Object element) {
        return element != null && !element.equals(false);
    }

    /** The version before this append. If nobody read the append, it comes after all versions that were read. */
    private @Nullable Object previous(MicroOp append) {
        List<?> order = orders.getOrDefault(append.key(), List.of());
        int number = versions.get(append.key(), append.value());
        int position = number == VersionIds.NONE ? NOWHERE : positions.get(number);
        int previous = (position == NOWHERE ? order.size() : position) - 1;
        if (previous < 0) {
            return INITIAL;
        }
        Object element = order.get(previous);
        return isTruthy(element) ? element : position == NOWHERE ? INITIAL : NONE;
    }

    @Override
    public void link(GraphBuilder graph) {
        for (int i = 0; i < reads.size(); i++) {
            link(writers.get(readVersions.get(i)), reads.get(i), Relation.WR, graph);
        }
        for (int i = 0; i < appends.size(); i++) {
            int before = previousVersions.get(i);
            link(writers.get(before), appends.get(i), Relation.WW, graph);
            IntList earlier = readers.get(before);
            for (int j = 0; j < earlier.size(); j++) {
                link(earlier.get(j), appends.get(i), Relation.RW, graph);
            }
        }
    }

    private static void link(int first, int second, Relation relation, GraphBuilder graph) {
        if (first != second && first != NOBODY) {
            graph.link(first, second, relation);
        }
    }

    @Override
    public Optional<Dependency> explain(Op first, Op second) {
        return Stream.of(Relation.WW, Relation.WR, Relation.RW)
                .filter(relation -> first.index() != second.index())
                .flatMap(relation -> explain(relation, first, second).stream())
                .findFirst();
    }

    private Optional<Dependency> explain(Relation relation, Op first, Op second) {
        List<MicroOp> microOps = transactions.microOps(second);
        for (int i = 0; i < microOps.size(); i++) {
            MicroOp microOp = microOps.get(i);
            if (microOp.isRead() == (relation == Relation.WR)) {
                Object version = microOp.isRead() ? version(microOp) : previous(microOp);
                int number = versions.get(microOp.key(), version);
                boolean dependsOnFirst = relation == Relation.RW
                        ? Arrays.stream(readers.get(number).toArray()).anyMatch(reader -> reader == first.index())
                        : number != VersionIds.NONE && writers.get(number) == first.index();
                if (dependsOnFirst) {
                    return Optional.of(dependency(relation, first, version, microOp, i));
                }
            }
        }
        return Optional.empty();
    }

    private Dependency dependency(Relation relation, Op first, @Nullable Object version, MicroOp second, int position) {
        return Dependency.ofData(
                relation,
                second.key(),
                version,
                second.value(),
                position(first, relation, second.key(), version),
                (long) position,
                (a, b) -> {
                    String key = Edn.write(second.key());
                    String value = Edn.write(version);
                    String next = Edn.write(second.value());
                    return switch (relation) {
                        case WW -> b + " appended " + next + " to key " + key + " after " + a + " appended " + value;
                        case WR -> b + " read key " + key + " with " + value + " at its end, which " + a + " appended";
                        default ->
                            a + " read key " + key + " " + (version == INITIAL ? "when it was empty" : "up to " + value)
                                    + ", before " + b + " appended " + next;
                    };
                });
    }

    private long position(Op op, Relation relation, @Nullable Object key, @Nullable Object version) {
        List<MicroOp> microOps = transactions.microOps(op);
        return IntStream.range(0, microOps.size())
                .filter(i -> microOps.get(i).isRead() == (relation == Relation.RW)
                        && Objects.equals(microOps.get(i).key(), key)
                        && Objects.equals(version(microOps.get(i)), version))
                .findFirst()
                .orElse(-1);
    }
}
