package dev.glomers.bench.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.protocol.Echo;
import java.time.Duration;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FailureCriterionTest {
    private static final FailureKind WRONG = FailureKind.missed("a limit");

    private static boolean show(FailureCriterion criterion) {
        Simulation simulation = Simulation.of("echo", Echo::new).timeLimit(Duration.ofSeconds(1));
        return criterion.isMetBy(WRONG, new ScenarioRun(simulation.run().plan(), simulation.decided())::play);
    }

    /** How many runs it takes to know, if every so many of them fail. */
    private static String runs(int needed, int runs, int failsEvery) {
        int[] count = {0};
        FailureCriterion criterion =
                new FailureCriterion(outcome -> ++count[0] % failsEvery == 0 ? WRONG : FailureKind.NONE, needed, runs);
        return show(criterion) + " after " + count[0];
    }

    @Test
    void aFailureOfTheTracerIsNoneOfTheNodes() {
        Function<TestResult, FailureKind> judge = outcome -> {
            throw new TracerFailure("too many connections");
        };
        assertFalse(show(new FailureCriterion(judge, 1, 1)));
    }

    @Test
    void aRunIsPlayedOnlyAsOftenAsNeeded() {
        assertEquals("true after 1", runs(1, 1, 1));
        assertEquals("true after 2", runs(1, 3, 2));
        assertEquals("true after 2", runs(2, 3, 1));
        assertEquals("false after 2", runs(2, 3, 4));
        assertEquals("false after 3", runs(2, 3, 2));
    }

    @Test
    void moreFailuresThanPlaysAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> new FailureCriterion(FailureKind::of, 3, 2));
    }
}
