package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.support.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code glomers run} that set its {@link RunOptions}. */
final class RunFlags {
    @Option(
            names = {"-j", "--jobs"},
            paramLabel = "N",
            description = "Run this many tests at a time. Default: one for each core in virtual time; on the"
                    + " real clock, as many as do not disturb each other, which is one on fewer than four"
                    + " cores.")
    private @Nullable Integer jobs;

    @Option(
            names = "--retries",
            paramLabel = "N",
            defaultValue = "0",
            description =
                    "Retry a test up to this many times if the engine failed, or if the machine was too busy to start"
                            + " the nodes. A crash of a node and a missed limit always stand. All attempts are kept. Default: ${DEFAULT-VALUE}.")
    private int retries;

    @Option(
            names = "--fail-disturbed",
            description = "Count a missed limit as a failure even if other programs kept the machine busy."
                    + " Without this flag, such a test is not judged, and the exit code is 4.")
    private boolean failsDisturbed;

    @Option(names = "--no-pack", description = "Keep all files of all tests, uncompressed.")
    private boolean leavesStores;

    @Option(names = "--fail-fast", description = "Stop the run at the first test that fails.")
    private boolean isFailFast;

    @Option(
            names = "--twice",
            description = "Run each test twice, record the system calls of its nodes, and name the first divergence."
                    + " A test misses its expectations if its two runs have different histories. This needs"
                    + " virtual time. See docs/troubleshooting.md#find-out-why-a-test-does-not-reproduce.")
    private boolean runsTwice;

    @Option(
            names = "--race-budget",
            paramLabel = "TIME",
            description = "Give each search for races this time, such as `2m` or `2m-cpu`. `0` skips them."
                    + " Default: a search counts its work, and not its time, so its verdict does not depend on the"
                    + " speed of the machine.")
    private @Nullable String raceBudget;

    /** @throws UserError if a value is wrong */
    RunOptions options() {
        UserError.require(jobs == null || jobs > 0, "--jobs", jobs, "1 or more");
        UserError.require(retries >= 0, "--retries", retries, "0 or more");
        return new RunOptions()
                .withJobs(jobs == null ? OptionalInt.empty() : OptionalInt.of(jobs))
                .withRetries(retries, RunOptions.FIRST_PAUSE)
                .withFailsDisturbed(failsDisturbed)
                .withPacking(!leavesStores)
                .withFailFast(isFailFast)
                .withTwice(runsTwice)
                .withRaceBudget(Optional.ofNullable(raceBudget).map(RunFlags::parseRaceBudget));
    }

    /** @throws UserError if a flag cannot apply to these tests */
    void check(List<Cell> cells, Engine engine) {
        for (Cell cell : cells) {
            if (runsTwice && !CellTask.isRepeatable(cell, engine)) {
                throw new UserError(
                        "--twice: found that the test " + cell.id() + " runs on the real clock with the engine "
                                + engine.name() + ", where two runs always differ; expected virtual time"
                                + "\n    pass --clock virtual, which says why if virtual time is not available, or leave out --twice");
            }
        }
    }

    private static SearchBudget parseRaceBudget(String text) {
        if (text.equals("0")) {
            return SearchBudget.of(Duration.ZERO);
        }
        return SearchBudget.parse(text)
                .orElseThrow(() ->
                        UserError.badValue("--race-budget", "\"" + text + "\"", "0, or " + SearchBudget.EXPECTED));
    }
}
