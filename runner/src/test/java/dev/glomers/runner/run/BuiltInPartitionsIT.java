package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.session.Session;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Cell;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in experiments that leave the shape to chance draw no conclusion about partitions from only some of their shapes. */
final class BuiltInPartitionsIT {
    private static final Set<String> SHAPES = Set.of("one", "minority-third", "majority", "majorities-ring");

    /** The default, and the seed of the published runs. */
    private static final List<Long> RUN_SEEDS = List.of(0L, 7L);

    @ParameterizedTest
    @ValueSource(strings = {"broadcast", "counters", "kafka", "lin-kv", "txn-list-append"})
    void eachCaseGetsEachShape(String experiment) {
        List<Cell> partitioned =
                ExperimentArgument.read(Path.of("../experiments", experiment + ".yaml")).cells().stream()
                        .filter(cell -> cell.option(TestOption.NEMESIS).equals("partition"))
                        .toList();
        for (long runSeed : RUN_SEEDS) {
            CellGroup.by(partitioned, Cell::name)
                    .forEach((name, cells) -> assertEquals(SHAPES, shapes(cells, runSeed), name + ", seed " + runSeed));
        }
    }

    /** The settings of a case share their seeds, so one cell stands for all of its repeat. */
    private static Set<String> shapes(List<Cell> cells, long runSeed) {
        Set<String> shapes = new TreeSet<>();
        for (List<Cell> repeat : CellGroup.by(cells, cell -> cell.parameters().getOrDefault("repeat", ""))
                .values()) {
            List<Op> ops = Session.run(CellTask.of(repeat.get(0), runSeed).plan(), Optional.empty())
                    .historyOrEmpty()
                    .nemesisOps();
            for (Op op : ops) {
                if (op.f().equals("start-partition") && op.value() instanceof Keyword shape) {
                    shapes.add(shape.name());
                }
            }
        }
        return shapes;
    }
}
