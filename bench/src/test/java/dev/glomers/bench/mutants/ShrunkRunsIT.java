package dev.glomers.bench.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.Shrinking;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Warning;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A shrunk run is a regression test: it keeps the rules of its workload, and passes as soon as the mistake is
 * corrected.
 */
class ShrunkRunsIT {
    private static final int TRIALS = 200;
    private static final int SEEDS = 40;

    /** A wrong node, and a seed that shows it. */
    private record Failure(Mutant mutant, long seed) {
        @Override
        public String toString() {
            return mutant + ", seed " + seed;
        }
    }

    /**
     * The wrong nodes by checker. Those of which a function is never ok are left out: right nodes may refuse the few
     * ops that are left, too.
     */
    private static Stream<List<Mutant>> mutants() {
        return WrongNodes.byChecker().entrySet().stream()
                .filter(each -> !each.getKey().equals("stats"))
                .map(Map.Entry::getValue);
    }

    /** The first one, if any seed shows the mistake. */
    private static Stream<Failure> failure(Mutant mutant) {
        return LongStream.rangeClosed(1, SEEDS)
                .filter(seed -> mutant.isCaughtIn(mutant.run(seed)))
                .limit(1)
                .mapToObj(seed -> new Failure(mutant, seed));
    }

    static Stream<Failure> firstOfEachChecker() {
        return mutants().flatMap(some -> failure(some.get(0)));
    }

    /** Half of the others, since all take some minutes. */
    static Stream<Failure> others() {
        return Stream.concat(
                mutants()
                        .flatMap(some -> IntStream.range(0, some.size() / 2).mapToObj(i -> some.get(2 * i + 1)))
                        .flatMap(ShrunkRunsIT::failure),
                RealMistakes.all().stream()
                        .filter(each -> each.test() > 0)
                        .map(each -> new Failure(each.mutant(), each.test())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("firstOfEachChecker")
    void aShrunkRunPassesOnceTheMistakeIsCorrected(Failure failure) {
        Shrinking shrinking = new Shrinking(
                failure.mutant().run(failure.seed()).plan(),
                Optional.empty(),
                FailureCriterion.ONCE,
                smaller -> {},
                trials -> trials < TRIALS);
        assumeTrue(
                shrinking.failure().isPresent(),
                "this mistake only shows on certain links, which options can't describe");
        ScenarioRun smallest = shrinking.run();
        // Read from its text, it has line numbers, so there is a remark on each line without an effect.
        Scenario written = Scenario.read("shrunk.txt", smallest.text(Path.of("shrunk.txt")));
        TestResult wrong = new ScenarioRun(smallest.plan(), written).play(new Recording().withAllWarnings());
        assertEquals(
                List.of(),
                wrong.warnings().stream()
                        .map(Warning::text)
                        .filter(remark -> remark.startsWith("shrunk.txt"))
                        .toList(),
                written::text);
        assertEquals(Status.INVALID, wrong.status());
        Outcome corrected = failure.mutant().twin().run(smallest);
        // The smallest split brain has two nodes. Neither is a majority, so correct nodes refuse every request.
        // And the delays that make a wrong node retry make a correct one give up.
        boolean refusesAll = corrected
                .history()
                .clientOps()
                .allMatch(op -> op.type() == OpType.INVOKE
                        || op.type() == OpType.FAIL
                        || Keyword.of("timeout").equals(Edn.at(op.extra(), "error", 0)));
        if (!refusesAll || corrected.status() != Status.UNKNOWN) {
            corrected.assertValid();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("others")
    @Tag("long")
    @Tag("release")
    void aShrunkRunOfAnyMistakePassesOnceThatIsCorrected(Failure failure) {
        aShrunkRunPassesOnceTheMistakeIsCorrected(failure);
    }
}
