package dev.glomers.runner.report.index;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.CaseMetrics;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The main metrics of an experiment over those of its runs that had the same engine and the same cells.
 *
 * @param runs oldest first
 * @param rows one for each case and design, since a mean over several would mean nothing
 */
public record RunSeries(List<ListedRun> runs, List<Row> rows) {
    /** The nodes of a whole class would fill the page. */
    private static final int MAX_ROWS = 30;

    public record Row(String label, List<Trend> trends) {}

    /** For each engine, the newest series of at least two runs. */
    public static List<RunSeries> of(List<ListedRun> newestFirst) {
        // A mean over some of the cells would look like a step in the trend.
        List<ListedRun> complete =
                newestFirst.stream().filter(ListedRun::isComplete).toList();
        List<RunSeries> series = new ArrayList<>();
        for (List<ListedRun> alike :
                CellGroup.by(complete, ListedRun::conditions).values()) {
            ListedRun newest = alike.get(0);
            if (alike.size() > 1
                    && series.stream().noneMatch(other -> other.newest().hasEngineOf(newest))) {
                List<ListedRun> runs = new ArrayList<>(alike);
                Collections.reverse(runs);
                List<List<CellRecord>> tests = runs.stream()
                        .map(run -> run.measurements().map(Run::cells).orElse(List.of()))
                        .toList();
                series.add(new RunSeries(runs, rows(tests)));
            }
        }
        series.removeIf(each -> each.rows().isEmpty());
        return series;
    }

    private static List<Row> rows(List<List<CellRecord>> runs) {
        List<Row> rows = new ArrayList<>();
        for (List<CellRecord> ofCase :
                CellGroup.by(runs.get(runs.size() - 1), CellRecord::name).values()) {
            List<String> programs = Axes.ofPrograms(ofCase);
            for (List<CellRecord> ofDesign : Axes.split(ofCase, programs)) {
                rows.add(new Row(Axes.labelWithCase(ofDesign.get(0), programs), trends(steadiest(ofDesign), runs)));
            }
        }
        rows.removeIf(row -> row.trends().isEmpty());
        return rows;
    }

    /** The cells without faults, if there are any. */
    private static List<CellRecord> steadiest(List<CellRecord> cells) {
        List<CellRecord> calm = cells.stream()
                .filter(cell -> !Axes.hasFaults(cell.parameters()))
                .toList();
        return calm.isEmpty() ? cells : calm;
    }

    private static List<Trend> trends(List<CellRecord> cells, List<List<CellRecord>> runs) {
        List<Trend> trends = new ArrayList<>();
        for (Metric metric : CaseMetrics.of(cells)) {
            // A cell that has failed in the newest run is in no run's mean.
            Set<String> ids = cells.stream()
                    .filter(cell -> hasValue(cell, metric))
                    .map(CellRecord::id)
                    .collect(Collectors.toSet());
            Trend trend = Trend.of(
                    metric, runs.stream().map(run -> samples(run, ids, metric)).toList());
            double floor = metric.unit() == Metric.Unit.MILLIS ? CaseMetrics.HARNESS_DELAY_MS : 0;
            if (trend.top() > floor) {
                trends.add(trend);
            }
        }
        return trends;
    }

    /** None unless all of these tests have a value, so that each point stands for the same tests. */
    private static List<Sample> samples(List<CellRecord> run, Set<String> ids, Metric metric) {
        List<CellRecord> tests = run.stream()
                .filter(test -> ids.contains(test.id()) && hasValue(test, metric))
                .sorted(Comparator.comparing(CellRecord::id))
                .toList();
        var configurations = CellGroup.by(tests, test -> CellGroup.idWithoutRepetition(test.id(), test.parameters()));
        return tests.size() < ids.size()
                ? List.of()
                : configurations.values().stream()
                        .map(repeats -> Sample.of(repeats, metric))
                        .toList();
    }

    private static boolean hasValue(CellRecord test, Metric metric) {
        return test.status() == CellStatus.VALID && test.metric(metric) != null;
    }

    public ListedRun newest() {
        return runs.get(runs.size() - 1);
    }

    public List<Row> shown() {
        return rows.subList(0, Math.min(MAX_ROWS, rows.size()));
    }

    /** {@code 3 runs of the same 54 cells on Maelstrom}. */
    public String heading() {
        int cells = newest().summary().planned();
        return Plural.of(runs.size(), "run") + " of the same " + (cells == 1 ? "test" : Plural.of(cells, "test"))
                + " on " + newest().harness() + (newest().summary().isQuick() ? " with --quick" : "");
    }
}
