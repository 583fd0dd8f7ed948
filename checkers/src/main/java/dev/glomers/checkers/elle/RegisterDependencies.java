package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Dependencies over registers: WW, WR or RW. As in Elle, a transaction that reads a value that it also wrote depends on
 * itself.
 */
record RegisterDependencies(RegisterIndex index, RegisterVersions versions, Relation relation) implements Dependencies {
    /** @throws IllegalArgumentException if several transactions wrote a value that was read */
    @Override
    public void link(GraphBuilder graph) {
        if (relation == Relation.WR) {
            for (Op op : index.transactions.committed) {
                index.access(op).reads().forEach((key, value) -> {
                    int writer = index.writer(key, value);
                    if (writer != Writers.NOBODY) {
                        graph.link(writer, op.index(), relation);
                    }
                });
            }
            return;
        }
        versions.forEach((key, earlier, later) -> {
            IntList before = relation == Relation.WW ? index.writers(key, earlier) : index.readers(key, earlier);
            IntList after = index.writers(key, later);
            for (int i = 0; i < before.size(); i++) {
                for (int j = 0; j < after.size(); j++) {
                    if (before.get(i) != after.get(j)) {
                        graph.link(before.get(i), after.get(j), relation);
                    }
                }
            }
        });
    }

    @Override
    public Optional<Dependency> explain(Op first, Op second) {
        if (!RegisterIndex.tookEffect(first) || !RegisterIndex.tookEffect(second)) {
            return Optional.empty();
        }
        RegisterIndex.Access before = index.access(first);
        RegisterIndex.Access after = index.access(second);
        Map<@Nullable Object, @Nullable Object> later = relation == Relation.WR ? after.reads() : after.writes();
        for (Map.Entry<@Nullable Object, @Nullable Object> earlier :
                (relation == Relation.RW ? before.reads() : before.writes()).entrySet()) {
            Object key = earlier.getKey();
            Object value = earlier.getValue();
            Object next = later.get(key);
            if (later.containsKey(key)
                    && (relation == Relation.WR ? Objects.equals(value, next) : versions.contains(key, value, next))) {
                return Optional.of(dependency(first, second, key, value, next));
            }
        }
        return Optional.empty();
    }

    private Dependency dependency(
            Op first, Op second, @Nullable Object key, @Nullable Object value, @Nullable Object next) {
        String version = " key " + Edn.write(key) + " = " + Edn.write(value);
        return Dependency.ofData(
                relation,
                key,
                value,
                next,
                index.position(first, relation == Relation.RW ? MicroOp.READ : MicroOp.WRITE, key, value),
                index.position(second, relation == Relation.WR ? MicroOp.READ : MicroOp.WRITE, key, next),
                (a, b) -> relation == Relation.WR
                        ? b + " read" + version + ", which " + a + " wrote"
                        : a + (relation == Relation.WW ? " wrote" : " read") + version + ", and " + b + " wrote "
                                + Edn.write(next) + ", a later version");
    }
}
