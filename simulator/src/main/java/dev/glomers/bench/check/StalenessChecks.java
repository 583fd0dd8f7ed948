package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;
import static dev.glomers.checkers.workload.Requirements.finalRead;
import static dev.glomers.checkers.workload.Requirements.writeObserved;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.ConvergenceChecker;
import dev.glomers.checkers.FreshReadsChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Views;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** The checks of registers whose reads may be stale. */
final class StalenessChecks {
    private static final CheckerOption MAX_STALENESS_MS = new CheckerOption(
            "max-staleness-ms",
            "NUM",
            Values.NATURAL,
            "Reject a read of a value that was overwritten more than this many milliseconds earlier.");
    private static final CheckerOption WITHIN = new CheckerOption(
            "within", "TIME", Values.TIME, "Let reads be stale for this long, such as `2s` or `500ms`. Default: 1s.");

    static final CheckDefinition CONVERGENCE = CheckDefinition.claiming(
                    "the last reads agree, and show a write that could be the last one")
            .judging("read")
            .using("write")
            .withOptions(CheckerOption.IN_ORDER, MAX_STALENESS_MS)
            .checkedBy(StalenessChecks::convergenceChecker)
            .inWorkloads(StalenessChecks::convergence)
            .about(DataType.REGISTER_OR_MAP);

    static final CheckDefinition FRESH = CheckDefinition.claiming("no read is stale for longer than a limit")
            .judging("read")
            .using("write")
            .withOptions(WITHIN)
            .checkedBy(StalenessChecks::freshChecker)
            .inWorkloads(StalenessChecks::fresh)
            .about(DataType.REGISTER);

    private StalenessChecks() {}

    private static Checker convergenceChecker(CheckSettings settings) {
        Optional<Duration> maxStaleness = settings.has(MAX_STALENESS_MS)
                ? Optional.of(Duration.ofMillis(settings.number(MAX_STALENESS_MS, 0)))
                : Optional.empty();
        return new ConvergenceChecker(settings.has(CheckerOption.IN_ORDER), maxStaleness);
    }

    /**
     * The requests that change the state need not have the role write. Then only the agreement of the final reads is
     * checked.
     */
    private static Guarantee convergence(CheckUse use) {
        Predicate<History> hasNoWrites = history -> !use.seesAllWrites() && !history.has("write");
        return use.separate(use.checker())
                .viewing(Views.absentAs("read", null))
                .needing(acknowledged("write").unless(hasNoWrites))
                .needingForEachKey(finalRead())
                .needing(writeObserved("read", "write"));
    }

    private static FreshReadsChecker freshChecker(CheckSettings settings) {
        return new FreshReadsChecker(
                TimeWithUnit.parse(settings.get(WITHIN, "1 s")).orElseThrow());
    }

    private static Guarantee fresh(CheckUse use) {
        FreshReadsChecker checker = freshChecker(use.settings());
        return use.separate(checker)
                .viewing(Views.absentAs("read", null))
                .needing(acknowledged("write"))
                .needingForEachKey(finalOpIfSent("read"))
                .needing(checker::missingEvidence);
    }
}
