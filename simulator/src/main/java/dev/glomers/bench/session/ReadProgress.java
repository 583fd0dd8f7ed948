package dev.glomers.bench.session;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Notices whether a system still works on a backlog: then its final reads return results that none has had before. */
final class ReadProgress {
    /** The fingerprints of the results so far, by the function and the argument of the read. */
    private final Map<String, Set<Long>> results = new TreeMap<>();

    /** Adds the last round of final reads. Returns whether a read that had succeeded before has a new result. */
    boolean advances(History history) {
        Set<String> answered = new TreeSet<>(results.keySet());
        boolean hasAdvanced = false;
        for (Op op : history.clientOps()
                .filter(each -> each.isFinal() && each.type() == OpType.OK)
                .toList()) {
            String read =
                    op.f() + " " + Edn.write(history.invocation(op).orElse(op).value());
            boolean isNew =
                    results.computeIfAbsent(read, first -> new TreeSet<>()).add(fingerprint(op.value()));
            hasAdvanced |= isNew && answered.contains(read);
        }
        return hasAdvanced;
    }

    /** Ignores the order of elements, which many systems change from one read to the next. */
    private static long fingerprint(@Nullable Object value) {
        long sum;
        if (value instanceof Map<?, ?> map) {
            sum = map.entrySet().stream()
                    .mapToLong(entry -> fingerprint(Arrays.asList(entry.getKey(), entry.getValue())))
                    .sum();
        } else if (value instanceof Collection<?> elements) {
            sum = elements.stream().mapToLong(ReadProgress::fingerprint).sum();
        } else {
            sum = Edn.write(value).hashCode();
        }
        // Without mixing, [1 4] and [2 3] would have the same sum.
        return new SplittableRandom(sum).nextLong();
    }
}
