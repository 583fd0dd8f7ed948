package dev.glomers.bench.explain;

import dev.glomers.checkers.Explained;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Sentences;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains why checkers could not decide. */
public final class UnknownVerdict {
    static final String NO_DEPENDENCIES =
            "No transaction depended on another one, so the checker had nothing to judge.";

    /** An error can quote a whole op. The results have all of it. */
    private static final int MAX_REASON = 400;

    private UnknownVerdict() {}

    public static String explain(Verdict verdict) {
        return reason(verdict.toEdn())
                .orElse("The checker found no error, but too little to judge. The results have the details.");
    }

    /** The reason in these results, or in the first of their parts and keys that is unknown and has one. */
    static Optional<String> reason(@Nullable Object results) {
        if (!(results instanceof Map<?, ?> parts) || !Validity.UNKNOWN.toEdn().equals(ResultMap.get(parts, "valid?"))) {
            return Optional.empty();
        }
        if (Edn.at(results, Explained.KEY) instanceof String sentence) {
            return Optional.of(Sentences.sentence(Cut.at(sentence, MAX_REASON)));
        }
        Object error = Edn.at(results, "error");
        if (error != null) {
            // Our checkers add no trace if the history is the reason. Jepsen's add one, or write a text.
            boolean isAboutHistory = error instanceof Map<?, ?> && Edn.at(error, "trace") == null;
            return Optional.of((isAboutHistory ? "The history can't be judged: " : "The checker failed: ")
                    + Sentences.sentence(Cut.at(firstLine(error), MAX_REASON)));
        }
        if (Keyword.of("configuration-limit").equals(Edn.at(results, "cause"))) {
            return Optional.of("The search for a linearization reached its limit.");
        }
        if (Edn.at(results, "anomalies", "cycle-search-timeout") != null) {
            return Optional.of("The search for cycles reached its limit.");
        }
        if (Edn.at(results, "anomalies", "empty-transaction-graph") != null) {
            return Optional.of(NO_DEPENDENCIES);
        }
        if (Edn.at(results, "stable-count") instanceof Number stable && stable.longValue() == 0) {
            return Optional.of("No read returned any element, so the checker can't tell whether elements were lost.");
        }
        Map<?, ?> inner = Edn.at(results, "results") instanceof Map<?, ?> keys ? keys : parts;
        return inner.values().stream().flatMap(part -> reason(part).stream()).findFirst();
    }

    /** The first line of a text, or of an exception as data: its message, or its class. */
    private static String firstLine(Object error) {
        Object text = error;
        if (Edn.at(error, "cause") instanceof String cause && !cause.isBlank()) {
            text = cause;
        } else if (Edn.at(error, "via", 0, "type") != null) {
            text = Edn.at(error, "via", 0, "type");
        }
        return (text instanceof String string ? string : AnomalySummary.show(text))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse("no reason given");
    }
}
