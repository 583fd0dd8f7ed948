package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.Bound;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The data of a run's pictures: results of others, by cell, and the setting that is shown first. */
public record ChartData(
        Variation variation, Map<String, List<PublishedRecord>> published, ChartFocus focus, Optional<TunedRun> tuned) {
    static final Chart.Entry PUBLISHED = new Chart.Entry(MarkStyle.PUBLISHED, "published by others");

    public static ChartData of(Variation variation) {
        Map<String, List<PublishedRecord>> published = new HashMap<>();
        variation.run().manifest().plan().forEach(planned -> published.put(planned.id(), planned.records()));
        return new ChartData(variation, published, ChartFocus.of(variation), TunedRun.of(variation.run()));
    }

    String leadingValueOf(CellRecord cell) {
        return variation.leading().map(parameter -> parameter.of(cell)).orElse("all cells");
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

    static List<CellRecord> cells(List<CellGroup> groups) {
        return groups.stream().flatMap(group -> group.cells().stream()).toList();
    }

    List<CellGroup> groups(Metric metric) {
        return variation.groups().stream()
                .filter(it -> !it.figures(metric).isEmpty())
                .toList();
    }
}
