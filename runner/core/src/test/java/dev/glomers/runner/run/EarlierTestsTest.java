package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.UnjudgedLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EarlierTestsTest {
    @TempDir
    private Path folder = Path.of("");

    private static List<Cell> cells(Run run) {
        return run.cells().stream()
                .map(cell -> new Cell(
                        Path.of("/experiment.yaml"),
                        cell.id(),
                        cell.name(),
                        "broadcast",
                        new NodeSpec.Program("broadcast", List.of()),
                        new TreeMap<>(),
                        cell.parameters(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        List.of(),
                        ReportChoice.NONE,
                        List.of(),
                        UnjudgedLimits.NONE,
                        Optional.empty()))
                .toList();
    }

    private static Set<String> failed(Archive archive, String experiment, List<Cell> cells) {
        EarlierTests earlier = new EarlierTests(archive, experiment);
        return cells.stream().filter(earlier::hasFailed).map(Cell::id).collect(Collectors.toSet());
    }

    @Test
    void whatDidNotPassLastTimeIsFound() {
        Archive archive = Archive.open(folder);
        Run run = Archive.read(SampleRuns.broadcast(archive));
        Set<String> expected = new TreeSet<>();
        run.cells().stream()
                .filter(cell -> cell.status() != CellStatus.NOT_RUN)
                .filter(cell -> cell.status() != CellStatus.VALID
                        || cell.expectations().stream().anyMatch(each -> !each.met()))
                .forEach(cell -> expected.add(cell.id()));
        assertEquals(4, expected.size());
        assertEquals(expected, failed(archive, "broadcast", cells(run)));
        assertEquals(Set.of(), failed(archive, "other", cells(run)));
    }

    @Test
    void theResultsOfAnotherNodeDontCount() {
        Archive archive = Archive.open(folder);
        Run run = Archive.read(SampleRuns.broadcast(archive));
        List<Cell> others = cells(run).stream()
                .map(cell -> {
                    TreeMap<String, String> parameters = new TreeMap<>(cell.parameters());
                    parameters.put("command", "my-node");
                    return new Cell(
                            Path.of("/experiment.yaml"),
                            cell.id(),
                            cell.name(),
                            cell.workload(),
                            cell.node(),
                            cell.options(),
                            parameters,
                            cell.seed(),
                            cell.timeout(),
                            cell.expectations(),
                            cell.records(),
                            cell.origins(),
                            List.of(),
                            ReportChoice.NONE,
                            List.of(),
                            UnjudgedLimits.NONE,
                            Optional.empty());
                })
                .toList();
        assertEquals(Set.of(), failed(archive, "broadcast", others));
    }
}
