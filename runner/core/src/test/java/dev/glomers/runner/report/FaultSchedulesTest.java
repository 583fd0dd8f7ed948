package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.report.FaultSchedule.Member;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FaultSchedulesTest {
    /** A test of 15 s, in which these nodes are cut off from the beginning. */
    private static Member cut(int nodeCount, double until, String... nodes) {
        SampleCells cell = SampleCells.at(Map.of("node-count", String.valueOf(nodeCount), "time-limit", "15"));
        PartitionShape shape = nodes.length == 1 ? PartitionShape.ONE_NODE : PartitionShape.MINORITY;
        return new Member(
                cell.record(), List.of(new FaultImpact("partition", 0, until, shape, List.of(nodes), true, 0, false)));
    }

    private static List<String> schedules(Member... tests) {
        return FaultSchedules.of(List.of(tests)).all().stream()
                .map(schedule -> String.join(
                        "; ",
                        schedule.spans().stream().map(FaultSchedule.Span::words).toList()))
                .toList();
    }

    @Test
    void clustersOfDifferentSizesShareAScheduleWithTheShapeOfTheLargest() {
        assertEquals(List.of("a minority cut off, 0.0–4.0 s"), schedules(cut(3, 4.002, "n0"), cut(10, 4, "n1", "n7")));
    }

    @Test
    void anotherVictimMakesAnotherSchedule() {
        assertEquals(2, schedules(cut(3, 4, "n0"), cut(3, 4, "n1")).size());
    }

    @Test
    void theTimeOfTheLastRequestMakesNoOtherSchedule() {
        assertEquals(1, schedules(cut(3, 14.9, "n0"), cut(3, 19.5, "n0")).size());
    }

    @Test
    void severalSchedulesDoNotHideThatEachSettingHasOnlyOne() {
        assertEquals(
                "Each configuration with faults had only one fault schedule, and another one may give other results.",
                FaultSchedules.of(List.of(cut(3, 4, "n0"), cut(5, 9, "n0"))).sentence());
    }
}
