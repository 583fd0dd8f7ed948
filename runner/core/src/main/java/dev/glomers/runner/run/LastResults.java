package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.OptionOverrides;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How the cells of an experiment ended when they last ran with the same node.
 *
 * @param failed the ids of those that did not pass
 * @param hasAny whether any of the cells has run
 */
public record LastResults(Set<String> failed, boolean hasAny) {
    /** Older runs don't matter to somebody who repeats what failed. */
    private static final int MAX_RUNS = 20;

    private static final List<String> NODE = List.of("command", "program", "node");

    public static LastResults of(Archive archive, String experiment, List<Cell> cells) {
        Map<String, Cell> wanted = new LinkedHashMap<>();
        cells.forEach(cell -> wanted.put(cell.id(), cell));
        Set<String> failed = new TreeSet<>();
        for (Path directory :
                archive.runsOf(experiment).stream().limit(MAX_RUNS).toList()) {
            if (wanted.isEmpty()) {
                break;
            }
            List<CellRecord> last = IfReadable.get(() -> Archive.read(directory))
                    .map(Run::cells)
                    .orElse(List.of());
            for (CellRecord record : last) {
                boolean hasRun = record.status() != CellStatus.NOT_RUN && record.status() != CellStatus.NOT_HANDED_IN;
                Cell cell = wanted.get(record.id());
                if (hasRun && cell != null && hasSameNode(record, cell) && !isPassOfOtherTest(record, cell)) {
                    wanted.remove(record.id());
                    if (record.outcome() != Outcome.PASSED) {
                        failed.add(record.id());
                    }
                }
            }
        }
        return new LastResults(failed, wanted.size() < cells.size());
    }

    /** A pass with other options does not show that a failure is repaired, whereas any failure deserves another try. */
    private static boolean isPassOfOtherTest(CellRecord last, Cell cell) {
        return last.outcome() == Outcome.PASSED
                && Stream.of(TestOption.values()).anyMatch(option -> {
                    String then = last.parameters().getOrDefault(option.label(), option.defaultValue());
                    String now = cell.parameters().getOrDefault(option.label(), option.defaultValue());
                    return !then.equals(now) && OptionOverrides.changesTest(cell, option, then);
                });
    }

    private static boolean hasSameNode(CellRecord last, Cell cell) {
        return NODE.stream()
                .allMatch(name -> Objects.equals(
                        cell.shownParameters().get(name), last.parameters().get(name)));
    }
}
