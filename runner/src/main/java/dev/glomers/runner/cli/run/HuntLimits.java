package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.runner.report.hunt.HuntHeadline;
import dev.glomers.runner.search.hunt.HuntRun;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that say which seeds a hunt tries, and when it stops. */
final class HuntLimits {
    private static final long DEFAULT_SEEDS = 1000;
    private static final String DEFAULT_BUDGET = "5m";

    /** The archive counts no more seeds in a hunt. A larger number can only mean that the seeds are no limit. */
    private static final long MAX_SEEDS = Integer.MAX_VALUE;

    /** Files and flags have room for seeds with 18 digits. */
    private static final long MAX_SEED = 999_999_999_999_999_999L;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Test each configuration with this many seeds. Default: `" + DEFAULT_SEEDS + "`.")
    private @Nullable Long seeds;

    @Option(names = "--from", paramLabel = "SEED", description = "Start at this seed. Default: `1`.")
    private long from = 1;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description =
                    "Stop the hunt after this time, such as `90s`, `5m` or `1h`. With `-cpu`, as in `10m-cpu`, it is"
                            + " the CPU time of Glomers and all nodes. The hunt still finishes its first test, and shrinking comes on top: see --shrink-budget. Default: `"
                            + DEFAULT_BUDGET + "`, or as long as the hunt needs for full coverage.")
    private @Nullable String budget;

    @Option(
            names = "--failures",
            paramLabel = "N",
            description = "Stop the hunt after this many failed tests. Known failures do not count. Without this flag,"
                    + " --until, --seeds and --budget, the hunt stops " + HuntHeadline.PATIENCE
                    + " tests after its last new failure.")
    private @Nullable Integer failures;

    @Option(
            names = "--until",
            paramLabel = "FAILURE",
            description = "Stop the hunt at the first failure with this kind or signature, such as `lost-element` or"
                    + " `'crashed in db: *'`. Known failures do not count. Repeat the flag to stop at any of several.")
    private List<String> until = new ArrayList<>();

    long seeds() {
        return Math.min(MAX_SEEDS, Objects.requireNonNullElse(seeds, DEFAULT_SEEDS));
    }

    HuntRun.Limits checked(OptionalInt jobs) {
        UserError.require(seeds() >= 1, "--seeds", seeds(), "1 or more");
        UserError.require(from >= 0, "--from", from, "0 or more");
        UserError.require(
                from <= MAX_SEED - seeds() + 1, "--from", from, "a smaller number, since a seed has at most 18 digits");
        int maxFailures = Objects.requireNonNullElse(failures, Integer.MAX_VALUE);
        UserError.require(maxFailures >= 1, "--failures", maxFailures, "1 or more");
        until.forEach(
                name -> UserError.require(!name.isBlank(), "--until", "nothing", "a kind of failure or a signature"));
        SearchBudget time = budget("--budget", Objects.requireNonNullElse(budget, DEFAULT_BUDGET));
        boolean hasLimit = seeds != null || budget != null || failures != null || !until.isEmpty();
        return new HuntRun.Limits(
                from,
                seeds(),
                time.time(),
                maxFailures,
                jobs,
                time.isCpuTime(),
                List.copyOf(until),
                hasLimit ? Long.MAX_VALUE : HuntHeadline.PATIENCE,
                budget == null);
    }

    static SearchBudget budget(String flag, String written) {
        return SearchBudget.parse(written)
                .filter(budget -> !budget.time().isZero())
                .orElseThrow(() -> UserError.badValue(flag, "\"" + written + "\"", SearchBudget.EXPECTED));
    }
}
