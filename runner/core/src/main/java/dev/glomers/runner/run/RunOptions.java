package dev.glomers.runner.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.support.Digest;
import dev.glomers.bench.support.json.RecordWriter;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.run.identity.KnownResults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a run treats its cells.
 *
 * @param jobs how many cells run at a time; empty for as many as don't disturb each other
 * @param failsDisturbed whether a missed limit counts even if other programs kept the machine busy
 * @param packsStores whether to compress the stores of cells without problems
 * @param isFailFast whether the first cell that misses its expectations ends the run
 * @param runsTwice whether every cell runs a second time, and misses its expectations if that run differs
 * @param races where and for how long the run searches for races
 * @param known the results that need not run again
 */
public record RunOptions(
        OptionalInt jobs,
        Retries retries,
        boolean failsDisturbed,
        boolean packsStores,
        boolean isFailFast,
        boolean runsTwice,
        Races races,
        KnownResults known) {
    /** The usual pause before the first retry of a cell. */
    public static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /** The defaults of {@code glomers run}, without an archive of known results. */
    public RunOptions() {
        this(
                OptionalInt.empty(),
                new Retries(0, FIRST_PAUSE),
                false,
                true,
                false,
                false,
                new Races(Set.of(), Optional.empty()),
                KnownResults.NONE);
    }

    public RunOptions withJobs(OptionalInt number) {
        return copy(this, set(RunOptions::jobs).to(number));
    }

    public RunOptions withRetries(int count, Duration firstPause) {
        return copy(this, set(RunOptions::retries).to(new Retries(count, firstPause)));
    }

    public RunOptions withFailsDisturbed(boolean fails) {
        return copy(this, set(RunOptions::failsDisturbed).to(fails));
    }

    public RunOptions withPacking(boolean packs) {
        return copy(this, set(RunOptions::packsStores).to(packs));
    }

    public RunOptions withFailFast(boolean stops) {
        return copy(this, set(RunOptions::isFailFast).to(stops));
    }

    public RunOptions withTwice(boolean twice) {
        return copy(this, set(RunOptions::runsTwice).to(twice));
    }

    public RunOptions withRaceTests(Set<String> cells) {
        return copy(this, set(RunOptions::races).to(new Races(cells, races.budget())));
    }

    public RunOptions withRaceBudget(Optional<SearchBudget> budget) {
        return copy(this, set(RunOptions::races).to(new Races(races.cells(), budget)));
    }

    public RunOptions reusing(KnownResults results) {
        return copy(this, set(RunOptions::known).to(results));
    }

    /** How the run judges a test, for its record. A changed limit only grades the result again, so it is no part of this. */
    TestRecord.Checks checksOf(Cell cell, Engine engine) {
        List<Expectation> verdicts = cell.withoutLimits().expectations();
        // Limits decide whether an expected failure is replayed, and whether Maelstrom's messages are searched for
        // costs.
        boolean expectsFailure = verdicts.stream()
                .anyMatch(
                        each -> each instanceof Expectation.Verdict verdict && verdict.expected() != CellStatus.VALID);
        return new TestRecord.Checks(
                digestOf(expectsFailure ? cell.expectations() : verdicts),
                verdicts.size() < cell.expectations().size()
                        && engine.maelstrom().isPresent(),
                StaleRerun.isCandidate(cell),
                races.cells().contains(cell.id()) ? raceBudget() : "",
                runsTwice,
                failsDisturbed);
    }

    static String digestOf(List<Expectation> expectations) {
        return Digest.of(expectations.stream()
                .map(each -> RecordWriter.write((Record) each).toString())
                .collect(Collectors.joining()));
    }

    private String raceBudget() {
        return races.budget()
                .map(budget -> Timing.show(budget.time()) + (budget.isCpuTime() ? " of CPU" : ""))
                .orElse(TestRecord.Checks.COUNTED_WORK);
    }

    /** The ids of the cells whose own test is followed by a search for races. */
    public Set<String> raceTested() {
        boolean isSkipped =
                races.budget().filter(budget -> budget.time().isZero()).isPresent();
        return isSkipped ? Set.of() : races.cells();
    }

    /**
     * @param cells the result of {@link ChallengeRaces#chooseCells}
     * @param budget the time for each search. Without it, a search counts its work
     */
    public record Races(Set<String> cells, Optional<SearchBudget> budget) {}

    /**
     * How often a cell runs again after a {@linkplain CellTry#isMishap mishap}. The pause doubles each time, up to 30 seconds.
     */
    public record Retries(int count, Duration pause) {
        private static final Duration MAX_WAIT = Duration.ofSeconds(30);

        /** A Docker daemon that is restarting, for example, needs some time. */
        Duration pauseAfter(int tries) {
            Duration wanted = pause.multipliedBy(1L << Math.min(tries - 1, 20));
            return wanted.compareTo(MAX_WAIT) < 0 ? wanted : MAX_WAIT;
        }
    }
}
