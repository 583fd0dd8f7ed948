package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultSchedulesTest {
    @Test
    void casesThatVaryOnlyTheFaultShareOneFinding(@TempDir Path folder) {
        List<String> cases = List.of("broadcast", "echo", "g-set", "kafka");
        List<SampleCells> cells = new ArrayList<>();
        for (String name : cases) {
            for (String nemesis : List.of("none", "partition")) {
                Map<String, String> parameters = Map.of("workload", name, "nemesis", nemesis);
                cells.add(SampleCells.cell(name + "-" + nemesis)
                        .named(name)
                        .with(parameters)
                        .with(Metric.SERVED_FRACTION, 1));
            }
        }
        Path directory = SampleRuns.write(Archive.open(folder), "faults", "", cells, cells.size());
        Run run = Archive.read(directory);

        assertEquals(
                List.of("nemesis"),
                Answer.of(Variation.of(run)).stream()
                        .map(it -> it.summary().by().name())
                        .toList());
    }

    /** A test of 15 s, in which this node is cut off from the beginning. */
    private static FaultSchedules.Injected cut(int nodeCount, int repeat, double until, String node) {
        Map<String, String> parameters =
                Map.of("node-count", "" + nodeCount, "time-limit", "15", "repeat", "" + repeat);
        return new FaultSchedules.Injected(
                SampleCells.cell("node-count=" + nodeCount + ",repeat=" + repeat)
                        .with(parameters)
                        .record(),
                new FaultImpact("partition", 0, until, PartitionShape.ONE_NODE, List.of(node), true, 0, false));
    }

    private static boolean hasOneSchedule(FaultSchedules.Injected... faults) {
        return new FaultSchedules(List.of(faults)).caveat().contains("only one fault schedule");
    }

    @Test
    void anotherVictimOrDurationMakesAnotherSchedule() {
        assertFalse(hasOneSchedule(cut(3, 1, 4, "n0"), cut(3, 2, 4, "n1")));
        assertFalse(hasOneSchedule(cut(3, 1, 4, "n0"), cut(3, 2, 9, "n0")));
    }

    @Test
    void theTimeOfTheLastRequestMakesNoOtherSchedule() {
        assertTrue(hasOneSchedule(cut(3, 1, 14.9, "n0"), cut(3, 2, 19.5, "n0")));
    }

    @Test
    void severalSchedulesDoNotHideThatEachSettingHasOnlyOne() {
        assertTrue(hasOneSchedule(cut(3, 1, 4, "n0"), cut(5, 1, 9, "n0")));
    }
}
