package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What follows the faults of a server. {@code EpisodesIT} has the sequels that need no process. */
class SequelsIT {
    private static final Path FILES = Path.of("src/test/resources/disk").toAbsolutePath();

    private static Simulation store(String mode, Fault fault) {
        return Simulation.of(
                        FILES.resolve("lazy-store.yaml").toString(),
                        DiskRuns.PYTHON,
                        "-S",
                        FILES.resolve("lazy_store.py").toString(),
                        mode)
                .nodes(1)
                .clients(4)
                .rate(20)
                .timeLimit(Duration.ofSeconds(12))
                .nemesis(fault)
                .nemesisInterval(Duration.ofSeconds(1))
                .nemesisTiming(FaultTiming.EPISODES)
                .seed(1);
    }

    @Test
    void aSecondCrashBeforeTheNextWriteShowsALossAndTheScenarioReplaysIt() {
        Simulation simulation = store("lazy", Fault.KILL);

        Outcome first = simulation.run();

        first.assertInvalid();
        assertReplays(simulation, first);
    }

    @Test
    void aCorrectStoreSurvivesChangingMixesAndMostOpsSucceed() {
        Outcome outcome = store("correct", Fault.KILL).run();

        outcome.assertValid();
        String successes = outcome.history()
                .clientOps()
                .filter(op -> op.type() == OpType.OK && !op.isFinal())
                .map(op -> op.f().substring(0, 1))
                .collect(Collectors.joining());
        long sent = outcome.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .count();
        assertTrue(successes.length() > 0.7 * sent, successes + " of " + sent);
        assertTrue(successes.chars().filter(letter -> letter == 'c').count() > 0.05 * sent, successes);
        assertTrue(successes.contains("rrrr"), successes);
    }

    @Test
    void aLongOutageOutlastsTheTimeLimitAndIsFollowedByAsLongARecovery() {
        Simulation simulation = store("correct", Fault.PAUSE);

        Outcome outcome = simulation.run();

        outcome.assertValid();
        List<Op> ops = outcome.history().ops().stream()
                .filter(op -> !op.isClient() || op.type() == OpType.INVOKE)
                .toList();
        List<Long> silences = IntStream.range(1, ops.size())
                .mapToObj(i -> Duration.ofNanos(
                                ops.get(i).timeNanos() - ops.get(i - 1).timeNanos())
                        .toSeconds())
                .filter(seconds -> seconds > 30)
                .toList();
        assertTrue(silences.size() >= 2 && silences.get(1) >= silences.get(0), silences::toString);
        assertReplays(simulation, outcome);
    }

    private static void assertReplays(Simulation simulation, Outcome first) {
        Scenario recorded = Scenario.read("recorded", simulation.decided().text());
        assertEquals(
                first.history().clientOps().toList(),
                simulation.scenario(recorded).run().history().clientOps().toList());
    }
}
