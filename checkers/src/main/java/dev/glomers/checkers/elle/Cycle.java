package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A cycle of transactions, and why each must come before the next. The ops are completions, with the first one repeated
 * at the end.
 */
public record Cycle(List<Op> ops, List<Dependency> steps) {
    /** The anomaly that this cycle is, by the relations of its steps. */
    public String anomaly() {
        return dataAnomaly() + (has(Relation.REALTIME) ? "-realtime" : has(Relation.PROCESS) ? "-process" : "");
    }

    private String dataAnomaly() {
        int[] reads = IntStream.range(0, steps.size()).filter(this::isRead).toArray();
        if (reads.length > 1) {
            boolean areAdjacent = Arrays.stream(reads).anyMatch(read -> isRead((read + 1) % steps.size()));
            return areAdjacent ? "G2-item" : "G-nonadjacent-item";
        }
        return reads.length == 1 ? "G-single-item" : has(Relation.WR) ? "G1c" : "G0";
    }

    private boolean isRead(int step) {
        return steps.get(step).relation() == Relation.RW;
    }

    private boolean has(Relation relation) {
        return steps.stream().anyMatch(step -> step.relation() == relation);
    }

    /** The cycle in results: {@code {:cycle [...], :steps (...), :type :G1c}}. */
    public Map<Keyword, Object> toEdn() {
        return Edn.map(
                "cycle", ops.stream().map(OpEdn::toTagged).toList(),
                "steps", EdnList.copyOf(steps.stream().map(Dependency::toEdn).toList()),
                "type", Keyword.of(anomaly()));
    }

    /** Explains the cycle in words: the transactions, and why each comes before the next. */
    public String describe() {
        StringBuilder text = new StringBuilder("Let:\n");
        for (int i = 0; i < steps.size(); i++) {
            text.append("  ").append(name(i)).append(" = ");
            text.append(Edn.write(OpEdn.toTagged(ops.get(i)))).append('\n');
        }
        text.append("\nThen:\n");
        for (int i = 0; i < steps.size(); i++) {
            String next = name((i + 1) % steps.size());
            boolean last = i == steps.size() - 1;
            text.append(last ? "  - However, " : "  - ");
            text.append(name(i)).append(" < ").append(next).append(", because ");
            text.append(steps.get(i).words().apply(name(i), next));
            text.append(last ? ": a contradiction!" : ".\n");
        }
        return text.toString();
    }

    private static String name(int index) {
        return "T" + (index + 1);
    }
}
