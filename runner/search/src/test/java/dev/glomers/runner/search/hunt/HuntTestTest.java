package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Limit;
import dev.glomers.runner.run.Cells;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HuntTestTest {
    private static final Expectation VALID = new Expectation.Verdict(CellStatus.VALID);
    private static final Engine ENGINE = new EmbeddedEngine(StoreDetail.ALL);

    private static List<HuntTest> tests(String method, Expectation... expectations) {
        Cell cell = Cells.of("a", "broadcast", Map.of("node-count", "5", "nemesis", "partition,loss"), expectations);
        return LongStream.rangeClosed(1, 40)
                .mapToObj(seed -> HuntTest.of(cell, seed, method))
                .toList();
    }

    private static long varied(List<HuntTest> tests) {
        return tests.stream().filter(HuntTest::isVaried).count();
    }

    @Test
    void mostPlaysOfASwarmHaveConditionsOfTheirOwnWhichStandInTheCommand() {
        List<HuntTest> tests = tests("swarm", VALID);
        assertEquals(30, varied(tests));
        for (HuntTest test : tests) {
            List<String> argv = ENGINE.argv(test.test());
            assertEquals("5", argv.get(argv.indexOf("--node-count") + 1));
            if (test.isVaried()) {
                String interval = String.valueOf(test.conditions().get("nemesis-interval"));
                boolean isDefault = interval.equals(TestOption.NEMESIS_INTERVAL.defaultValue());
                assertTrue(isDefault || argv.contains(interval), argv::toString);
            }
        }
        assertEquals(0, varied(tests("seeds", VALID)));
    }

    @Test
    void ofACellWithLimitsEverySecondPlayIsTheCellAsItStandsAndTheyHoldForThatAlone() {
        Expectation limit = new Expectation.Figure(
                Metric.MSGS_PER_OP, Limit.parse("< 30", Metric.MSGS_PER_OP).orElseThrow());
        List<HuntTest> tests = tests("swarm", VALID, limit);
        assertEquals(20, varied(tests));
        assertFalse(tests.get(0).isVaried(), "the first");
        tests.forEach(test -> assertEquals(
                test.isVaried() ? List.of(VALID) : List.of(VALID, limit),
                test.expected().expectations()));
    }

    @Test
    void whatIsExpectedToFailIsPlayedAsItStands() {
        assertEquals(0, varied(tests("swarm", new Expectation.Verdict(CellStatus.INVALID))));
    }
}
