package dev.glomers.runner.archive;

import dev.glomers.bench.nemesis.avoid.FaultPattern;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A suspected cause of a failure, and the number of tests in which a hunt has avoided it. */
public record AvoidedCause(String cell, String signature, String cause, long tests) {
    /** For each failure, the most avoided cause comes first. */
    public static List<AvoidedCause> allOf(HuntRecord hunt) {
        if (hunt.finds().isEmpty()) {
            return List.of();
        }
        Map<AvoidedCause, Long> counts = new LinkedHashMap<>();
        InjectionFile.read(
                hunt,
                row -> row.causes().avoided().forEach((signature, causes) -> {
                    for (String cause : causes) {
                        counts.merge(new AvoidedCause(row.cell(), signature, cause, 0), 1L, Long::sum);
                    }
                }));
        return counts.entrySet().stream()
                .map(each -> each.getKey().in(each.getValue()))
                .sorted(Comparator.comparing(AvoidedCause::cell)
                        .thenComparing(AvoidedCause::signature)
                        .thenComparingLong(each -> -each.tests)
                        .thenComparing(AvoidedCause::cause))
                .toList();
    }

    public String describe() {
        return FaultPattern.parse(cause).map(FaultPattern::describe).orElse(cause);
    }

    private AvoidedCause in(long count) {
        return new AvoidedCause(cell, signature, cause, count);
    }
}
