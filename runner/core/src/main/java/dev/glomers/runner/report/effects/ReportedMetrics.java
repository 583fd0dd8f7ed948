package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import java.util.List;
import java.util.stream.Stream;

/** The metrics whose changes are judged in effects.csv, comparisons and histories. */
public final class ReportedMetrics {
    private ReportedMetrics() {}

    /** Those that the key {@code report} names in any case of these runs. */
    public static List<Metric> of(List<Run> runs) {
        return runs.stream()
                .flatMap(run ->
                        run.cells().stream().map(CellRecord::name).distinct().map(run.manifest()::reportOf))
                .flatMap(choice -> choice.knownMetrics().stream())
                .distinct()
                .toList();
    }

    /** The same, followed by the other key metrics. */
    public static List<Metric> withKey(List<Run> runs) {
        return Stream.concat(of(runs).stream(), Metric.key().stream())
                .distinct()
                .toList();
    }
}
