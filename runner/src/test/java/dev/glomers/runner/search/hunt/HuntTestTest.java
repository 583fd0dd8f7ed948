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

    private static List<HuntTest> plays(String method, Expectation... expectations) {
        Cell cell = Cells.of("a", "broadcast", Map.of("node-count", "5", "nemesis", "partition,loss"), expectations);
        return LongStream.rangeClosed(1, 40)
                .mapToObj(seed -> HuntTest.of(cell, seed, method))
                .toList();
    }

    private static long varied(List<HuntTest> plays) {
        return plays.stream().filter(HuntTest::isVaried).count();
    }

    @Test
    void mostPlaysOfASwarmHaveConditionsOfTheirOwnWhichStandInTheCommand() {
        List<HuntTest> plays = plays("swarm", VALID);
        assertEquals(30, varied(plays));
        for (HuntTest play : plays) {
            List<String> argv = ENGINE.argv(play.test());
            assertEquals("5", argv.get(argv.indexOf("--node-count") + 1));
            if (play.isVaried()) {
                String interval = String.valueOf(play.conditions().get("nemesis-interval"));
                boolean isDefault = interval.equals(TestOption.NEMESIS_INTERVAL.defaultValue());
                assertTrue(isDefault || argv.contains(interval), argv::toString);
            }
        }
        assertEquals(0, varied(plays("seeds", VALID)));
    }

    @Test
    void ofACellWithLimitsEverySecondPlayIsTheCellAsItStandsAndTheyHoldForThatAlone() {
        Expectation limit = new Expectation.Figure(
                Metric.MSGS_PER_OP, Limit.parse("< 30", Metric.MSGS_PER_OP).orElseThrow());
        List<HuntTest> plays = plays("swarm", VALID, limit);
        assertEquals(20, varied(plays));
        assertFalse(plays.get(0).isVaried(), "the first");
        plays.forEach(play -> assertEquals(
                play.isVaried() ? List.of(VALID) : List.of(VALID, limit),
                play.expected().expectations()));
    }

    @Test
    void whatIsExpectedToFailIsPlayedAsItStands() {
        assertEquals(0, varied(plays("swarm", new Expectation.Verdict(CellStatus.INVALID))));
    }
}
