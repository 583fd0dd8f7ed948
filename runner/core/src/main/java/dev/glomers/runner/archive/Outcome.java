package dev.glomers.runner.archive;

import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * What a test, a configuration, a run or a hunt amounts to. Exit codes, screens, reports and comparisons all ask this
 * type, because a status and a grade alone mislead: a valid test may still owe its search for races, and an unknown one
 * may have had bad luck or a dead node. It is derived from the record, so that earlier archives have it too.
 *
 * <p>The worst constant comes last. outcomes.txt describes each constant for users.
 */
public enum Outcome implements Labeled {
    PASSED,
    /** It has ended, but speaks neither for nor against the nodes. */
    UNDECIDED,
    /** Work is left, which {@code --resume} does. */
    UNFINISHED,
    FAILED;

    /** The miss of a test with a limit that a flag has made meaningless. */
    public static final ExpectationResult OTHER_CONFIGURATION =
            new ExpectationResult("configuration", "as written", "changed", false);

    /** The miss with which early releases stored a valid test whose history had too little to judge. */
    private static final ExpectationResult NO_EVIDENCE =
            new ExpectationResult("evidence", "complete", "missing", false);

    /** These misses say that something is unknown, and not that the nodes went wrong. */
    private static final List<ExpectationResult> UNPROVEN =
            List.of(ReplayRecord.NO_SECOND_RUN, OTHER_CONFIGURATION, NO_EVIDENCE);

    /**
     * The outcome of a test that has been through all of its steps. Without expectations, it passes if it is valid.
     *
     * @param measured the labels of the metrics that have a value
     * @param isInconclusive whether the test lacks a verdict for a reason for which the nodes are not to blame
     */
    public static Outcome of(
            CellStatus status,
            Grade grade,
            List<ExpectationResult> expectations,
            Set<String> measured,
            boolean isInconclusive) {
        return switch (grade) {
            case MET -> PASSED;
            case DISTURBED -> UNDECIDED;
            case NONE -> status == CellStatus.VALID ? PASSED : isInconclusive ? UNDECIDED : FAILED;
            case MISSED -> ofMisses(status, expectations, measured, isInconclusive);
        };
    }

    /** A missing verdict or second run decides nothing, but it excuses no limit that was measured and missed. */
    private static Outcome ofMisses(
            CellStatus status, List<ExpectationResult> expectations, Set<String> measured, boolean isInconclusive) {
        List<ExpectationResult> misses =
                expectations.stream().filter(each -> !each.met()).toList();
        if (!isInconclusive) {
            boolean isUnproven = misses.stream()
                    .allMatch(miss ->
                            UNPROVEN.contains(miss) || (status == CellStatus.VALID && isUnmeasured(miss, measured)));
            return !misses.isEmpty() && isUnproven ? UNDECIDED : FAILED;
        }
        boolean isAnyProven = misses.stream()
                .anyMatch(miss -> measured.contains(miss.metric()) || miss.equals(ReplayRecord.OTHER_SECOND_RUN));
        return isAnyProven ? FAILED : UNDECIDED;
    }

    /** A test of correct nodes can lack a metric, as when no fault ends or the messages do not show the values. */
    private static boolean isUnmeasured(ExpectationResult miss, Set<String> measured) {
        return !measured.contains(miss.metric()) && Metric.of(miss.metric()).isPresent();
    }

    /** The worst of several outcomes. Without any, nothing is decided. */
    public static Outcome worst(Collection<Outcome> outcomes) {
        return outcomes.stream().max(Comparator.naturalOrder()).orElse(UNDECIDED);
    }

    public boolean isDecided() {
        return this == PASSED || this == FAILED;
    }
}
