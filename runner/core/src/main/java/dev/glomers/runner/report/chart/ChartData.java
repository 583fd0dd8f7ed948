package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.report.format.Bound;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the pictures of a run need besides its measurements: results of others, and links, both by the id of the cell. */
public record ChartData(Map<String, List<PublishedRecord>> published, Map<String, CellReference> links) {
    public static ChartData of(Run run, Function<CellRecord, String> addresses) {
        Map<String, List<PublishedRecord>> published = new HashMap<>();
        run.manifest()
                .plan()
                .forEach(planned -> published.put(planned.id(), run.manifest().comparableRecords(planned)));
        Map<String, CellReference> links = new HashMap<>();
        run.cells().forEach(cell -> links.put(cell.id(), new CellReference(addresses.apply(cell), links.size())));
        return new ChartData(published, links);
    }

    public CellReference link(CellRecord cell) {
        return links.getOrDefault(cell.id(), CellReference.NONE);
    }

    /** The limits and published results for these metrics, each once. */
    List<Bound> bounds(List<CellRecord> cells, List<Metric> metrics) {
        Map<List<Object>, Bound> bounds = new LinkedHashMap<>();
        for (CellRecord cell : cells) {
            Stream<Optional<Bound>> limits = cell.expectations().stream().map(Bound::of);
            Stream<Optional<Bound>> results =
                    published.getOrDefault(cell.id(), List.of()).stream().map(Bound::of);
            Stream.concat(limits, results)
                    .flatMap(Optional::stream)
                    .filter(bound -> metrics.contains(bound.metric()))
                    .forEach(bound -> bounds.computeIfAbsent(List.of(bound.metric(), bound.text()), any -> bound)
                            .cells()
                            .add(cell));
        }
        return List.copyOf(bounds.values());
    }
}
