package dev.glomers.runner.run;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.Anomaly;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.engine.MaelstromCommand;
import dev.glomers.runner.experiment.Expectation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The reasons for which Glomers does not pass a test that Maelstrom accepts. */
public enum Strictness {
    IDLE_NODES("Maelstrom does not mind nodes that serve no request, but they have not done their task"),
    NO_FINAL_READ("Maelstrom accepts a test without a successful final read, which leaves it nothing to check"),
    MUTED_NODES("Maelstrom does not mind a muted node, although none of its later responses is checked"),
    STOPPED_NODES("Maelstrom takes each timeout for an indeterminate operation, even if the node never answers again"),
    UNTESTED_FAULT("Maelstrom accepts a test whose fault never took effect, which says nothing about that fault"),
    NODE_REPORT("Maelstrom ignores the failed assertions and data races that a node reports"),
    LIMIT("Maelstrom only prints messages and latencies, and leaves it to you to compare them with the limits"),
    RACE("Maelstrom does not search for races between threads, and meets one only by chance");

    private final String why;

    Strictness(String why) {
        this.why = why;
    }

    /** Empty if the test has passed, or if Maelstrom would not accept it either. */
    public static Optional<Strictness> of(Grading grading) {
        TestResult test = grading.result().test();
        boolean shouldBeValid = grading.results().stream()
                .flatMap(each -> Expectation.of(each).stream())
                .noneMatch(
                        each -> each instanceof Expectation.Verdict verdict && verdict.expected() != CellStatus.VALID);
        if (grading.hasPassed()
                || !shouldBeValid
                || grading.result().harnessFailure().isPresent()
                || !test.isAcceptedByMaelstrom()) {
            return Optional.empty();
        }
        return switch (test.status()) {
            case VALID -> Optional.of(LIMIT);
            case HUNG -> Optional.of(STOPPED_NODES);
            case INVALID -> Optional.of(NODE_REPORT).filter(any -> hasReportOfNode(test));
            case UNKNOWN ->
                test.evidence().gaps().stream()
                        .map(EvidenceGap::kind)
                        .max(Comparator.naturalOrder())
                        .map(Strictness::of)
                        .or(() -> test.first(Explanation.Kind.MISSED_FAULT).map(any -> UNTESTED_FAULT));
            case CRASHED -> Optional.empty();
        };
    }

    private static boolean hasReportOfNode(TestResult test) {
        return test.anomalies().stream()
                .map(Anomaly::kind)
                .anyMatch(List.of(ObservedKinds.FAILED_ASSERTION, ObservedKinds.DATA_RACE)::contains);
    }

    private static Strictness of(EvidenceGap.Kind gap) {
        return switch (gap) {
            case ABSENT_NODES, SILENT_NODES -> IDLE_NODES;
            case NO_FINAL_READ -> NO_FINAL_READ;
            case NO_RECOVERY -> STOPPED_NODES;
            case MUTED_NODES -> MUTED_NODES;
        };
    }

    /** Empty unless a user could run the same program and options on the plain Maelstrom. */
    public Optional<CellWarning> warningFor(PreparedTest test) {
        return MaelstromCommand.forRelease(test)
                .map(any -> new CellWarning(CellWarning.Kind.STRICTER, "Glomers is stricter here. " + why + "."));
    }
}
