package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.chart.Figure;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.support.TextTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Compares runs with a base run, which it calls {@code base} or {@code baseline release-1}. */
public record ComparisonReport(
        Run baseRun, String baseName, List<RunComparison> runs, List<Metric> metrics, OptionalDouble threshold) {
    /** The metrics that are compared if the user names none. */
    public static final List<Metric> USUAL_METRICS = Metric.key();

    /** How to read a comparison. */
    public static final String EXPLANATION =
            "Metrics are means over a group's repeats. A difference counts as shown only if it is large enough to matter,"
                    + " and if chance does not explain it, given how many differences were compared. Equal seeds do"
                    + " not exclude chance once the node differs. A difference is negligible if its whole confidence"
                    + " interval is too small to matter (under 5 % or the threshold, 1 ms of latency, or 100 ms of an"
                    + " outage), and undecided if the repeats show neither.";

    private static final int MAX_TEXT_ROWS = 40;

    public enum Format {
        TEXT,
        HTML,
        MARKDOWN,
        /** A row for each metric of each cell, changed or not. */
        CSV,
        /** The same rows as an array of objects. */
        JSON
    }

    /** @param threshold the share by which a metric may get worse, 0.05 for 5 %; empty if nothing is to fail */
    public static ComparisonReport of(
            Run base, String baseName, List<Run> others, List<Metric> metrics, OptionalDouble threshold) {
        List<RunComparison> alone = others.stream()
                .map(run -> RunComparison.of(base, run, metrics, threshold))
                .toList();
        int differences =
                alone.stream().mapToInt(RunComparison::differenceCount).sum();
        List<RunComparison> runs =
                alone.stream().map(run -> run.among(differences)).toList();
        return new ComparisonReport(base, baseName, runs, metrics, threshold);
    }

    /** The same comparison, after one of its runs has got more repeats. */
    ComparisonReport with(Run grown) {
        UnaryOperator<Run> current = run -> run.directory().equals(grown.directory()) ? grown : run;
        List<Run> others = runs.stream().map(RunComparison::run).map(current).toList();
        return of(current.apply(baseRun), baseName, others, metrics, threshold);
    }

    public Conclusion conclusion(RunComparison run) {
        return run.criteria().comparesEngines() ? EngineAgreement.of(run) : Conclusion.of(run, metrics);
    }

    /** How many verdicts and metrics got worse beyond the threshold; 0 without one. */
    public long regressions() {
        return runs.stream().mapToLong(RunComparison::regressions).sum();
    }

    public int cellsInCommon() {
        return runs.stream().mapToInt(run -> run.cells().size()).sum();
    }

    /** The comparison in this format, with a line break at its end. The same runs always give the same text. */
    public String as(Format format) {
        return as(format, Path.of(""));
    }

    /** The same for a file in this directory, to which the links of a page are relative. */
    public String as(Format format, Path directory) {
        return switch (format) {
            case TEXT -> text();
            case HTML -> Assets.render("compare.jte", new ComparisonPage(this, new CellLinks(directory)));
            case MARKDOWN -> Markdown.render("compare.jte", this);
            case CSV -> MetricTable.csv(runs);
            case JSON -> MetricTable.json(runs);
        };
    }

    public String title() {
        return baseRun.manifest().experiment() + ": runs compared";
    }

    public String base() {
        return RunComparison.describe(baseRun);
    }

    /** A run's metrics as multiples of the base's; null if none changed. */
    public @Nullable Figure picture(int place) {
        return ChangePicture.of(runs.get(place), place);
    }

    private String text() {
        List<String> lines = new ArrayList<>();
        for (RunComparison run : runs) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            Conclusion conclusion = conclusion(run);
            lines.add(conclusion.headline());
            conclusion.findings().forEach(finding -> lines.add("- " + finding));
            if (!conclusion.advice().isEmpty()) {
                lines.add(conclusion.advice());
            }
            if (!conclusion.command().isEmpty()) {
                lines.add("    " + conclusion.shellCommand());
            }
            lines.add("");
            addTable(lines, run.changedVerdicts());
            addTable(lines, run.changedFigures());
            lines.add(baseName + ": " + base());
            lines.add("run: " + run.describe());
            lines.addAll(run.notes());
            lines.add(run.summary());
        }
        return String.join("\n", lines) + "\n";
    }

    private static void addTable(List<String> lines, List<ChangedMetric> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<ChangedMetric> shown = rows.stream().limit(MAX_TEXT_ROWS).toList();
        List<TextTable.Column<ChangedMetric>> columns = new ArrayList<>();
        for (ChangeColumn column : ChangeColumn.of(shown)) {
            columns.add(new TextTable.Column<>(column.title(rows), column.isNumber(), column::text));
        }
        lines.addAll(new TextTable<>(columns).lines(shown));
        if (rows.size() > MAX_TEXT_ROWS) {
            lines.add("  ... and " + (rows.size() - MAX_TEXT_ROWS) + " more; --format csv has all of them");
        }
        lines.add("");
    }
}
