package dev.glomers.bench.result;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Explanation.Kind;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.List;

/** Turns the warnings about a test into the reasons for which it does not pass. */
public final class Consequences {
    private Consequences() {}

    /**
     * Returns what was observed, with the consequences of these warnings in place of any earlier ones. A test that has failed
     * anyway gets none, so that its failure keeps its name.
     *
     * @param validity what the checkers have found
     * @param isStrict if false, only what Maelstrom would not survive has a consequence
     */
    public static List<Explanation> addTo(
            List<Explanation> observed, List<Warning> warnings, Validity validity, boolean isStrict) {
        List<Explanation> all = new ArrayList<>(observed);
        all.removeIf(each -> each.kind() == Kind.VIOLATION || each.kind() == Kind.DOUBT);
        boolean hasFailed = validity == Validity.INVALID
                || all.stream().anyMatch(each -> each.kind().compareTo(Kind.MISSING_EVIDENCE) <= 0);
        if (hasFailed) {
            return all;
        }
        for (Warning warning : warnings) {
            // The engines explain an untested fault themselves, with its name.
            boolean isExplained = warning.kind() == Warning.Kind.UNTESTED_FAULT;
            if (!isExplained && (isStrict || warning.kind() == Warning.Kind.BREAKS_MAELSTROM)) {
                Warning.Consequence consequence = warning.kind().consequence();
                if (consequence == Warning.Consequence.FAILURE) {
                    all.add(explanation(Kind.VIOLATION, warning));
                } else if (consequence == Warning.Consequence.UNDECIDED && validity == Validity.VALID) {
                    all.add(explanation(Kind.DOUBT, warning));
                }
            }
        }
        return all;
    }

    private static Explanation explanation(Kind kind, Warning warning) {
        return new Explanation(
                kind, warning.node(), warning.text(), warning.kind().label(), List.of());
    }
}
