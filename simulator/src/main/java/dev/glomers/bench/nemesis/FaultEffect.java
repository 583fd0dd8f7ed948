package dev.glomers.bench.nemesis;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one kind of fault did in one test.
 *
 * @param fault its name for {@code --nemesis}
 * @param times how often it hit a node or a link; 0 if only the rules of a scenario caused it
 * @param durationMs how long it was in force, in total
 * @param messages how many it dropped, delayed or duplicated; null if they were not counted
 * @param requests how many met a node that it had paused or killed; null for other faults, and if no victim has known
 *     clients
 */
public record FaultEffect(
        String fault,
        long times,
        long durationMs,
        @Nullable Long messages,
        @Nullable Long requests) {
    /** Whether the counts show that the fault changed nothing. A kill always does, since it erases the node's memory. */
    public boolean metNothing() {
        Fault kind = Fault.of(fault).orElse(null);
        if (kind == null || kind.has(FaultTrait.TAKES_NODES_DOWN) || messages == null || messages > 0) {
            return false;
        }
        return !kind.haltsNodes() || requests != null && requests == 0;
    }

    /** {@code The fault kill struck 2 times, and was in force for 4 s. It dropped 12 messages and met 3 requests.} */
    public String sentence() {
        List<String> counts = new ArrayList<>();
        if (messages != null) {
            counts.add(Fault.of(fault).map(FaultEffect::verb).orElse("hit") + " " + Plural.of(messages, "message"));
        }
        if (requests != null) {
            counts.add("met " + Plural.of(requests, "request"));
        }
        String effect = metNothing() ? "affected nothing" : String.join(" and ", counts);
        if (times == 0) {
            return "The rules of the scenario " + effect + ".";
        }
        return "The fault %s struck %s, and was in force for %s s."
                        .formatted(fault, Plural.of(times, "time"), UnitFormat.threeDigits(durationMs / 1000.0))
                + (effect.isEmpty() ? "" : " It " + effect + ".");
    }

    /** What the fault does to a message, in the past tense. */
    static String verb(Fault fault) {
        return switch (fault) {
            case DUPLICATE -> "duplicated";
            case SLOW, PAUSE -> "delayed";
            default -> "dropped";
        };
    }
}
