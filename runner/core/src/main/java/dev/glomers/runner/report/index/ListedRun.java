package dev.glomers.runner.report.index;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A run on the index.
 *
 * @param address of its directory, relative to the index and with a final slash
 * @param link to its report, or on a server to its directory; without either, it is empty
 */
public record ListedRun(Path directory, String address, String link, RunTable table) {
    /** What two runs must share for their metrics to lie on one line. The node and the seeds may differ. */
    record Conditions(
            String engine,
            String harness,
            String clock,
            boolean isQuick,
            List<String> columns,
            Set<List<String>> cells) {}

    public RunSummary summary() {
        return table.summary();
    }

    /** The harness without its version. */
    public String harness() {
        return switch (HarnessKind.of(summary().harness())) {
            case SIMULATOR -> "the simulator";
            case MAELSTROM -> "Maelstrom";
            case UNKNOWN -> summary().harness();
        };
    }

    public boolean hasEngineOf(ListedRun other) {
        return summary().engine().equals(other.summary().engine()) && harness().equals(other.harness());
    }

    public boolean isComplete() {
        return summary().end() != null && table.count("status", CellStatus.NOT_RUN.label()) == 0;
    }

    /** Empty if the manifest is damaged. */
    Optional<Run> measurements() {
        return IfReadable.get(() -> table.measurements(directory));
    }

    Conditions conditions() {
        // An id has only the options that vary within the run.
        List<String> columns = Stream.concat(
                        Stream.of("cell", "workload"),
                        Stream.of(TestOption.values()).map(TestOption::label))
                .filter(column -> !column.equals("seed") && table.columns().contains(column))
                .toList();
        List<Integer> indexes = columns.stream().map(table::index).toList();
        Set<List<String>> cells = new HashSet<>();
        for (String[] row : table.rows()) {
            cells.add(indexes.stream().map(index -> row[index]).toList());
        }
        String clock = summary().provenance().getOrDefault("clock", "");
        return new Conditions(summary().engine(), harness(), clock, summary().isQuick(), columns, cells);
    }
}
