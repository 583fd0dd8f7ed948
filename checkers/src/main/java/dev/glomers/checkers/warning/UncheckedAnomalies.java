package dev.glomers.checkers.warning;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.RepeatedElements;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remarks on reads that repeat a value, which Maelstrom's workloads allow, but which can point to a bug. */
public final class UncheckedAnomalies {
    private static final int MAX_SHOWN = 120;

    private final History history;
    private final Checker checker;

    /** @param checker the workload's own, without the parts that {@link dev.glomers.checkers.Checks#all} adds */
    public UncheckedAnomalies(History history, Checker checker) {
        this.history = history;
        this.checker = checker;
    }

    /** The warnings, with fixes for those who write nodes for Maelstrom's workloads. */
    public List<String> withFixes() {
        return all().stream().map(Sentences::text).toList();
    }

    /** The warnings about the history of an unknown system. */
    public List<String> withoutFixes() {
        return all().stream()
                .map(advice -> new Sentences(advice.cause(), "", advice.evidence()).text())
                .toList();
    }

    private List<Sentences> all() {
        boolean allowsRepeats = checker instanceof SetFullChecker set && set.isOfMaelstrom();
        return allowsRepeats ? repeatedElements().stream().toList() : List.of();
    }

    private Optional<Sentences> repeatedElements() {
        RepeatedElements repeated = RepeatedElements.of(history);
        return repeated.first().map(read -> {
            Map.Entry<?, Long> example = repeated.times().entrySet().iterator().next();
            String cause = repeated.reads() + (repeated.reads() == 1 ? " read shows" : " reads show")
                    + " a value more than once, the first one at index " + read.shownIndex() + ": "
                    + Edn.excerpt(example.getKey(), MAX_SHOWN) + " up to " + example.getValue() + " times";
            return new Sentences(cause, "keep values in a set, not in a list", "The workload allows this.");
        });
    }
}
