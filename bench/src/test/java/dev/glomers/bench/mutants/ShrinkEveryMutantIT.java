package dev.glomers.bench.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.Shrinking;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Validity;
import dev.glomers.node.Fields;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Shrinks the failure of every wrong node in clusters of several sizes. */
@Tag("long")
class ShrinkEveryMutantIT {
    private static final List<Integer> NODE_COUNTS = List.of(2, 3, 5);
    private static final int SEEDS = 2;
    private static final int TRIALS = 12;

    static Stream<Mutant> mutants() {
        return Stream.concat(
                WrongNodes.byChecker().values().stream().flatMap(List::stream),
                StrictMutants.configured(Simulation::strict).stream());
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("release")
    void theShrunkScenarioHasFewerOpsAndFailsInTheSameWay(Mutant mutant) {
        List<Reduction> reductions = new ArrayList<>();
        for (int nodes : NODE_COUNTS) {
            Twin resized = mutant.twin().with(test -> test.nodes(nodes).clients(2 * nodes));
            Optional<Outcome> failed = LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> resized.run(mutant.nodes(), Hunt.SEEDS, seed))
                    .filter(mutant::isCaughtIn)
                    .findFirst();
            failed.ifPresent(outcome -> reductions.add(shrink(outcome.plan(), TRIALS)));
        }
        if (reductions.isEmpty()) {
            // Some bugs need the nodes and clients that they were planted for.
            Outcome failed = LongStream.rangeClosed(1, 20)
                    .mapToObj(mutant::run)
                    .filter(mutant::isCaughtIn)
                    .findFirst()
                    .orElseThrow();
            reductions.add(shrink(failed.plan(), TRIALS));
        }
        // A correct node may refuse each op of a short test too, so the shrinker leaves this one's test as it is.
        boolean isShrinkable = !mutant.name().equals("never swaps");
        // So few trials do not suffice for every single failure.
        assertEquals(
                isShrinkable,
                reductions.stream()
                        .anyMatch(
                                each -> each.smallest().ops() < each.original().ops()),
                "whether an op was removed in some cluster");
    }

    /** A hunt for each of these in other clusters would take minutes. */
    @ParameterizedTest
    @Tag("release")
    @MethodSource("dev.glomers.bench.mutants.RealMistakesIT#mistakesThatWereFound")
    void aRareBugIsShrunkInTheTestThatShowsIt(Mistake mistake) {
        assumeFalse(mistake.mutant().name().equals("changes members too early"), "it needs a scenario beside its plan");
        shrink(mistake.replay().plan(), TRIALS);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 8})
    void nodesAreRemovedOneAfterAnotherUntilTheFailureNeedsAll(int nodes) {
        Simulation test = Simulation.of("broadcast", ShrinkEveryMutantIT::tellsOnlyItsLastPeer)
                .nodes(nodes)
                .timeLimit(Duration.ofSeconds(3));
        // Maelstrom's checker misses the loss if the last read goes to the node that has all values.
        List<Outcome> failed = LongStream.rangeClosed(1, 10)
                .mapToObj(seed -> test.seed(seed).run())
                .filter(outcome -> outcome instanceof Outcome.Judged judged
                        && judged.verdict().validity() == Validity.INVALID)
                .toList();

        assertFalse(failed.isEmpty());
        failed.forEach(outcome ->
                assertTrue(shrink(outcome.plan(), 400).smallest().plan().nodes().size() <= 3));
    }

    private static Protocol tellsOnlyItsLastPeer() {
        Set<Long> values = new TreeSet<>();
        return node -> {
            node.on("topology", request -> node.reply(request, Json.body("topology_ok")));
            node.on("copy", copy -> values.add(Fields.any(copy, "message").longValue()));
            node.on("broadcast", request -> {
                values.add(Fields.any(request, "message").longValue());
                node.send(
                        node.nodeIds().get(node.nodeIds().size() - 1),
                        request.body().deepCopy().put("type", "copy"));
                node.reply(request, Json.body("broadcast_ok"));
            });
            node.on("read", request -> {
                ObjectNode body = Json.body("read_ok");
                values.forEach(body.putArray("messages")::add);
                node.reply(request, body);
            });
        };
    }

    private record Reduction(ScenarioRun original, ScenarioRun smallest) {}

    private static Reduction shrink(TestPlan plan, int maxTrials) {
        Shrinking search = new Shrinking(
                plan, Optional.empty(), FailureCriterion.ONCE, smaller -> {}, trials -> trials < maxTrials);
        String what = plan.nodes().size() + " nodes, seed " + plan.seed();
        assertTrue(search.failure().isPresent(), what);
        ScenarioRun original = search.smallest();

        ScenarioRun smallest = search.run();

        assertEquals(1, search.failsAgain(1), what);
        return new Reduction(original, smallest);
    }
}
