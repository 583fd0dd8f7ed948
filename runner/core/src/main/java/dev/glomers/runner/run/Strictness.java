package dev.glomers.runner.run;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.sim.EngineRules;
import dev.glomers.bench.sim.ServiceCounts;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.engine.MaelstromCommand;
import dev.glomers.runner.experiment.Expectation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The reasons for which Glomers does not pass a test that can pass on Maelstrom. */
public enum Strictness {
    STRICT_CHECK("Maelstrom's checker overlooks this anomaly, although the workload's specification forbids it"),
    IDLE_NODES("Maelstrom does not mind nodes that serve no request, but they have not done their task"),
    NO_FINAL_READ("Maelstrom accepts a test without a successful final read, which leaves it nothing to check"),
    STOPPED_SERVING(
            "Maelstrom does not mind nodes that stop serving, as long as each kind of request has succeeded once"),
    MUTED_NODES("Maelstrom does not mind a muted node, although none of its later responses is checked"),
    STOPPED_NODES("Maelstrom takes each timeout for an indeterminate operation, even if the node never answers again"),
    UNTESTED_FAULT("Maelstrom accepts a test whose fault never took effect, which says nothing about that fault"),
    NODE_REPORT("Maelstrom ignores the failed assertions and data races that a node reports"),
    PROTOCOL("Maelstrom skips a malformed or unmatched response, and takes its operation for indeterminate"),
    DOUBT("Maelstrom's checkers ask only whether a response was wrong, and not how much the test has shown"),
    HIGHER_LOAD("Maelstrom runs only the challenge's own test, whose load did not show this anomaly"),
    LIMIT("Maelstrom only prints messages and latencies, and leaves it to you to compare them with the limits"),
    MANY_HOPS(
            "Each request to a service takes about 0.4 ms in virtual time, and less on a fast machine. The nodes made so many that"
                    + " this may be why they answered late"),
    RACE("Maelstrom does not search for races between threads, and meets one only by chance");

    private final String why;

    Strictness(String why) {
        this.why = why;
    }

    /** Empty if the test has passed, or if Maelstrom would not accept it either. */
    public static Optional<Strictness> of(Grading grading, boolean isVirtual) {
        TestResult test = grading.result().test();
        boolean shouldBeValid = grading.results().stream()
                .flatMap(each -> Expectation.of(each).stream())
                .noneMatch(
                        each -> each instanceof Expectation.Verdict verdict && verdict.expected() != CellStatus.VALID);
        if (grading.hasPassed()
                || !shouldBeValid
                || grading.result().harnessFailure().isPresent()) {
            return Optional.empty();
        }
        if (!test.isAcceptedByMaelstrom()) {
            return Optional.of(MANY_HOPS).filter(any -> isVirtual && mayBeLateByHops(test));
        }
        return switch (test.status()) {
            case VALID -> Optional.of(LIMIT).filter(any -> grading.missesLimit());
            case HUNG -> Optional.of(STOPPED_NODES);
            case INVALID ->
                test.failsOnlyStrictChecks()
                        ? Optional.of(STRICT_CHECK)
                        : Optional.of(NODE_REPORT)
                                .filter(any -> hasReportOfNode(test))
                                .or(() -> Optional.of(PROTOCOL).filter(any -> violatesOnlyProtocol(test)));
            case UNKNOWN ->
                test.evidence().gaps().stream()
                        .map(EvidenceGap::kind)
                        .max(Comparator.naturalOrder())
                        .map(Strictness::of)
                        .or(() -> test.first(Explanation.Kind.MISSED_FAULT).map(any -> UNTESTED_FAULT))
                        .or(() -> test.first(Explanation.Kind.DOUBT).map(any -> DOUBT));
            case CRASHED -> Optional.empty();
        };
    }

    /** The reason that a test would have if it missed a limit, and that it has not otherwise. */
    static Optional<Strictness> ofMissedLimit(Grading grading) {
        TestResult test = grading.result().test();
        return Optional.of(LIMIT)
                .filter(any -> grading.result().status() == CellStatus.VALID
                        && !grading.hasWrongStatus()
                        && test.isAcceptedByMaelstrom());
    }

    /** Whether responses came too late, and the requests to services took as long as the first timeouts together. */
    private static boolean mayBeLateByHops(TestResult test) {
        boolean isLate = test.warnings().stream()
                .anyMatch(warning ->
                        warning.kind() == Warning.Kind.MUTED || warning.kind() == Warning.Kind.LATE_RESPONSES);
        long waitedNanos = test.scene()
                .map(scene -> Timeouts.firstWaitsNanos(scene.history()))
                .orElse(0L);
        long requests = test.verdict()
                .map(verdict -> ServiceCounts.total(Edn.at(verdict.results(), "net", "services")))
                .orElse(0L);
        long roundTripNanos = 2 * (EngineRules.MIN_HOP_NANOS + EngineRules.MEAN_EXTRA_HOP_NANOS);
        return isLate && waitedNanos > 0 && requests * roundTripNanos >= waitedNanos;
    }

    private static boolean violatesOnlyProtocol(TestResult test) {
        return test.first(Explanation.Kind.VIOLATION).isPresent()
                && test.warnings().stream().noneMatch(warning -> warning.kind() == Warning.Kind.BREAKS_MAELSTROM);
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
            case STOPPED_NODES -> STOPPED_SERVING;
            case NO_RECOVERY -> STOPPED_NODES;
            case MUTED_NODES -> MUTED_NODES;
        };
    }

    /** Empty unless a user could run the same program and options on the plain Maelstrom. */
    public Optional<CellWarning> warningFor(PreparedTest test) {
        return MaelstromCommand.forRelease(test)
                .map(any -> new CellWarning(Warning.Kind.STRICTER, "Glomers is stricter here. " + why + "."));
    }
}
