package dev.glomers.runner.cli.run;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.RunManifest.Shard;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.UserError;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

@HelpHeading("Sharding and resuming")
final class ShardOption {
    private static final Pattern FORM = Pattern.compile("(\\d{1,6})/(\\d{1,6})");

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Do only the Ith of N parts, so that N machines can share the work. A run divides its"
                    + " tests, and a hunt divides its seeds. For schedulers that count from 0, `0/N` means"
                    + " `N/N`. `glomers merge` joins the parts. See docs/ci.md.")
    private @Nullable String shard;

    @Option(
            names = "--judge-at-merge",
            description = "With --shard, exit with 0 even if tests missed their expectations, so that a"
                    + " scheduler does not repeat the shard. The exit code of `glomers merge` then judges"
                    + " the results.")
    private boolean isJudgedAtMerge;

    /** @param shard null if the run is not divided */
    record Part(List<Cell> cells, @Nullable Shard shard) {
        /** {@code , shard 3/8 of 32 cells}, or nothing */
        String note() {
            return shard == null
                    ? ""
                    : ", shard " + shard.label() + " of " + shard.whole().size() + " tests";
        }

        /** {@code 3 cells on the simulator (bench 1.0.0), in virtual time.} */
        String describe(EngineChoice.Chosen chosen) {
            return Plural.of(cells.size(), "test") + note() + " on " + chosen.describe();
        }
    }

    Part of(List<Cell> cells, Engine engine) {
        Shard ours = of(cells).orElse(null);
        return new Part(
                ours == null
                        ? cells
                        : Timing.part(cells, cell -> Timing.estimate(cell, engine), ours.index(), ours.count()),
                ours);
    }

    /** The shard of this machine; empty if the work is not divided. */
    Optional<Shard> of(List<Cell> cells) {
        if (shard == null) {
            UserError.require(!isJudgedAtMerge, "--judge-at-merge", "no --shard beside it", "both, or none");
            return Optional.empty();
        }
        Matcher form = FORM.matcher(shard);
        int index = form.matches() ? Integer.parseInt(form.group(1)) : 0;
        int count = form.matches() ? Integer.parseInt(form.group(2)) : 0;
        boolean isShard = count > 0 && index <= count;
        UserError.require(isShard, "--shard", shard, "I/N, the Ith of N parts, I from 1 to N: --shard 3/8");
        // Kubernetes counts from 0.
        int position = index == 0 ? count : index;
        return Optional.of(
                new Shard(position, count, cells.stream().map(Cell::id).toList()));
    }

    boolean isJudgedAtMerge() {
        return isJudgedAtMerge;
    }

    /** Replaces the exit code of a finished run or hunt if its results count only after the merge. */
    ExitCode exitCode(ExitCode ended) {
        return exitCode(ended, isJudgedAtMerge);
    }

    static ExitCode exitCode(ExitCode ended, boolean waitsForMerge) {
        return waitsForMerge && (ended == ExitCode.MISSED || ended == ExitCode.NOT_JUDGED) ? ExitCode.MET : ended;
    }
}
