package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tells designs from other names for the same design. To compare a node with itself would show only chance, or nothing if one
 * result is a copy of the other. Parameters do not show all of a node, so the records of the tests decide.
 */
final class Designs {
    private Designs() {}

    /**
     * The tests of one case with one node.
     *
     * @param task the conditions and the expectations of its tests
     * @param test the one with the first conditions
     */
    private record Design(List<?> task, CellRecord test, Optional<TestRecord> record) {
        boolean repeats(Design other) {
            if (!task.equals(other.task) || record.isEmpty() || other.record.isEmpty()) {
                return false;
            }
            // If nobody has seen which files the nodes used, equal programs in two directories may still differ.
            boolean areFilesKnown =
                    record.get().gaps().isEmpty() && other.record.get().gaps().isEmpty();
            return record.get().differsOnlyInSeed(other.record.get())
                    && (areFilesKnown || command().equals(other.command()));
        }

        private List<String> command() {
            return test.argv().stream()
                    .filter(word -> !word.equals(String.valueOf(test.seed())))
                    .toList();
        }
    }

    /** These tests, without each design that gives the node of an earlier one the same task. */
    static List<CellRecord> distinct(Run run, List<CellRecord> cells) {
        List<String> conditions = Stream.concat(Axes.TASKS.stream(), Axes.ofConditions(cells).stream())
                .toList();
        List<Design> kept = new ArrayList<>();
        Set<List<?>> names = new LinkedHashSet<>();
        CellGroup.by(cells, Designs::nameOf).forEach((name, tests) -> {
            CellRecord first = Axes.sorted(tests, conditions).get(0);
            Optional<TestRecord> record = TestRecord.in(Archive.cellFolder(run.directory(), first.id()));
            Design design = new Design(List.of(Axes.labels(tests, conditions), expected(first)), first, record);
            if (kept.stream().noneMatch(design::repeats)) {
                kept.add(design);
                names.add(name);
            }
        });
        return cells.stream().filter(cell -> names.contains(nameOf(cell))).toList();
    }

    private static List<String> expected(CellRecord cell) {
        return cell.expectations().stream()
                .map(result -> result.metric() + " " + result.expected())
                .toList();
    }

    private static List<?> nameOf(CellRecord cell) {
        Map<String, String> ofNode = new TreeMap<>(cell.parameters());
        ofNode.keySet()
                .removeIf(name ->
                        Axes.isOption(name) || Axes.TASKS.contains(name) || CellGroup.REPETITION.contains(name));
        return List.of(cell.name(), ofNode);
    }
}
