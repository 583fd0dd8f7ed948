package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.experiment.Expectation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The test that a command line names, ready to run.
 *
 * @param origin where the test comes from, for the first line of the screen; empty for a workload
 * @param expectations those of the test's cell. A test outside of an experiment has none, and should be valid
 * @param allExpectations the same, with the limits that are not judged because a flag has changed their conditions
 * @param earlier how the test ended when it was stored; empty for a new test, and for a scenario
 * @param file the file or the directory of a stored test
 */
record LoadedTest(
        PreparedTest test,
        String origin,
        List<Expectation> expectations,
        List<Expectation> allExpectations,
        Optional<EarlierResult> earlier,
        Optional<Path> file) {
    LoadedTest(
            PreparedTest test,
            String origin,
            List<Expectation> expectations,
            List<Expectation> allExpectations,
            Optional<EarlierResult> earlier) {
        this(test, origin, expectations, allExpectations, earlier, Optional.empty());
    }

    /** A test outside of an experiment. */
    LoadedTest(PreparedTest test, String origin, Optional<EarlierResult> earlier) {
        this(test, origin, List.of(), List.of(), earlier);
    }

    LoadedTest storedIn(Path path) {
        return new LoadedTest(test, origin, expectations, allExpectations, earlier, Optional.of(path));
    }

    /** Replaces a failure of another version that passes in this one with a variation that fails. A note then says so. */
    LoadedTest foundAgain() {
        return stored().flatMap(StoredFailure::ofAnotherVersion)
                .flatMap(old -> old.findAgain(test))
                .map(varied -> new LoadedTest(varied, origin, expectations, allExpectations, Optional.empty(), file))
                .orElse(this);
    }

    Optional<StoredFailure> stored() {
        return file.map(path -> new StoredFailure(path, this));
    }

    /** For example {@code broadcast, 5 nodes, seed 7, in virtual time}. */
    static String describe(TestPlan plan) {
        return plan.workload().name() + ", " + Plural.of(plan.nodes().size(), "node") + ", seed " + plan.seed()
                + (plan.clock() == TestPlan.Clock.VIRTUAL ? ", in virtual time" : ", on the real clock");
    }

    String title() {
        return (origin.isEmpty() ? "" : origin + ": ") + describe(test.plan());
    }
}
