package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.session.Session;
import dev.glomers.checkers.history.Op;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import dev.glomers.runner.experiment.FurtherRepeats;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repeat has the same seed, and so the same faults, in every setting of a matrix. */
final class SharedSeedsIT {
    private static final String ECHO = """
            workload: echo
            node: {program: echo}
            options: {time-limit: 4, nemesis-interval: 2}
            matrix: {node-count: [5, 2], nemesis: [none, partition, kill]}
            repeats: 4
            """;

    private static ReadResult read(String text) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(Path.of("/trial.yaml"), "question: Fair?\n" + text);
    }

    private static List<Cell> cells(String text) {
        return assertInstanceOf(ReadResult.Accepted.class, read(text))
                .experiment()
                .cells();
    }

    private static Collection<List<Cell>> by(String parameter, List<Cell> cells) {
        return CellGroup.by(cells, cell -> cell.parameters().getOrDefault(parameter, ""))
                .values();
    }

    private static List<Object> distinct(List<Cell> cells, Function<Cell, Object> property) {
        return cells.stream().map(property).distinct().toList();
    }

    /** Every second op of the nemesis: from 0 on the invocations with the shapes, and from 1 on those with the victims. */
    private static List<String> faults(Cell cell, int first) {
        List<Op> ops = Session.run(CellTask.of(cell, 8).plan(), Optional.empty())
                .historyOrEmpty()
                .nemesisOps();
        long endNanos =
                Duration.ofSeconds((long) cell.number(TestOption.TIME_LIMIT)).toNanos();
        List<String> faults = new ArrayList<>();
        for (int i = first; i < ops.size() && ops.get(i).timeNanos() < endNanos; i += 2) {
            faults.add(ops.get(i - first).timeNanos() + " " + ops.get(i).f() + " "
                    + ops.get(i).value());
        }
        return faults;
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition", "kill", "pause"})
    void historiesOfOneRepeatHaveTheSameFaults(String nemesis) {
        List<Cell> cells = cells("""
                options: {rate: 3, time-limit: 6, nemesis: %s, nemesis-interval: 1, concurrency: 2n}
                matrix: {node-count: [3, 5], latency: [10, 50]}
                repeats: 2
                cases:
                  - {name: raft, workload: lin-kv, node: {program: lin-kv}}
                  - {name: echo, workload: echo, node: {program: echo}}
                """.formatted(nemesis));

        List<Object> schedules = new ArrayList<>();
        for (List<Cell> repeat : by("repeat", cells)) {
            schedules.addAll(distinct(repeat, cell -> faults(cell, 0)));
            for (List<Cell> ofSize : by("node-count", repeat)) {
                List<Object> victims = distinct(ofSize, cell -> faults(cell, 1));
                assertEquals(1, victims.size(), victims::toString);
            }
        }
        assertEquals(2, schedules.stream().distinct().count(), schedules::toString);
    }

    @Test
    void theSharedSeedHitsANodeInEverySettingAlsoInAddedRepeats() {
        List<Cell> listed = cells(ECHO);
        List<Cell> cells = new FurtherRepeats(listed).fill(listed, listed, 8);

        for (List<Cell> repeat : by("repeat", cells)) {
            long seed = CellTask.seedOf(repeat.get(0), 0);
            for (Cell cell : repeat) {
                int nodes = (int) cell.number(TestOption.NODE_COUNT);
                assertEquals(seed, CellTask.seedOf(cell, 0), cell.id());
                assertTrue(
                        FaultSeeds.first(nodes, cell::option, LongStream.of(seed))
                                .isPresent(),
                        cell.id());
            }
        }
    }

    @Test
    void aMatrixOfNodeCountsLeavesOutOnlyAFewClientsOfLinKv() {
        String text = """
                workload: lin-kv
                node: {program: lin-kv}
                options: {concurrency: 30}
                matrix: {node-count: [3, 5, %s]}
                """;

        assertEquals(
                List.of("30", "28"), distinct(cells(text.formatted(7)), cell -> cell.option(TestOption.CONCURRENCY)));
        assertInstanceOf(ReadResult.Rejected.class, read(text.formatted(9)));
    }
}
