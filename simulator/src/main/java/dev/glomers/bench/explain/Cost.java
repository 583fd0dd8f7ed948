package dev.glomers.bench.explain;

import dev.glomers.bench.explain.compat.FormerCosts;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A sentence about what a valid test spent its messages or its time on. It explains a missed limit on that subject.
 *
 * @param transitMillis for {@link Subject#DISTANCE}, the time that the longest path takes without any waiting; otherwise 0
 */
public record Cost(Subject subject, String text, long transitMillis) {
    public enum Subject {
        /** The traffic in general, which may explain any limit. */
        ANY,
        MESSAGES,
        LATENCY,
        /** The longest path between two nodes, which explains a limit on latency only if it takes too long by itself. */
        DISTANCE
    }

    public Cost(Subject subject, String text) {
        this(subject, text, 0);
    }

    public Object toEdn() {
        return Edn.map("subject", keyword(subject), "text", text, "transit-ms", transitMillis);
    }

    /** Reads what {@link #toEdn} has written. A damaged subject or time gives a cost that may explain any limit. */
    public static Cost ofEdn(@Nullable Object stored) {
        Object cost = FormerCosts.current(stored);
        String text = String.valueOf(Edn.at(cost, "text"));
        for (Subject subject : Subject.values()) {
            if (keyword(subject).equals(Edn.at(cost, "subject")) && Edn.at(cost, "transit-ms") instanceof Long millis) {
                return new Cost(subject, text, millis);
            }
        }
        return new Cost(Subject.ANY, text);
    }

    private static Keyword keyword(Subject subject) {
        return Keyword.of(subject.name().toLowerCase(Locale.ROOT));
    }
}
