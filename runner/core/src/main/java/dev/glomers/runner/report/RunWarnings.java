package dev.glomers.runner.report;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.format.SafeText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The warnings of a run's cells, for its overview. A warning that several cells have is listed once.
 *
 * @param cellCount the number of cells with a warning
 */
public record RunWarnings(List<Warning> all, long cellCount) {
    private static final int MAX_LISTED = 200;
    private static final int MAX_LENGTH = 600;

    /** @param cells those that have this warning */
    public record Warning(String text, List<CellRecord> cells) {
        /** Follows the name of the first cell: {@code and 2 other cells}. Empty if there are none. */
        public String others() {
            return cells.size() == 1 ? "" : " and " + Plural.of(cells.size() - 1, "other test");
        }
    }

    static RunWarnings of(Run run) {
        List<Map.Entry<String, CellRecord>> each = run.cells().stream()
                .flatMap(cell -> cell.otherWarnings().stream().map(warning -> Map.entry(warning.text(), cell)))
                .toList();
        List<Warning> all = CellGroup.by(each, Map.Entry::getKey).entrySet().stream()
                .map(same -> warning(
                        same.getKey(),
                        same.getValue().stream().map(Map.Entry::getValue).toList()))
                .toList();
        return new RunWarnings(
                all,
                run.cells().stream().filter(it -> !it.otherWarnings().isEmpty()).count());
    }

    private static Warning warning(String text, List<CellRecord> cells) {
        Path directory = Archive.cellFolder(Path.of(""), cells.get(0).id());
        return new Warning(SafeText.at(FileToRead.withPaths(directory, text), MAX_LENGTH), cells);
    }

    public String heading() {
        return Plural.of(cellCount, "test") + (cellCount == 1 ? " has a warning" : " have warnings");
    }

    public List<Warning> listed() {
        return all.subList(0, Math.min(MAX_LISTED, all.size()));
    }
}
