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

    private static final String OF_VERSIONS =
            "A group's value is the mean of its repeats, and a case's is the geometric mean over its settings (the"
                    + " arithmetic one for a metric that can be 0). A change is marked only if it is large enough to"
                    + " matter, and if chance does not explain it. It is negligible if its whole confidence interval is"
                    + " too small to matter (under 5 % or the threshold, 1 ms of latency, or 100 ms of an outage), and"
                    + " undecided if the repeats show neither.";

    private static final String OF_ENGINES =
            "The columns \"two engines\" and \"two seeds\" have the median difference between two tests of one setting:"
                    + " one from each engine, or both from the same. The engines are close if the first is at most twice"
                    + " the second, or too small to matter (about 5 %). Pairs in which both values are 0 do not count,"
                    + " and neither do metrics that are equal in all pairs.";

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
        List<RunComparison> runs = alone.size() == 1
                ? alone
                : alone.stream()
                        .map(run -> run.among(differences, alone.size(), metrics))
                        .toList();
        return new ComparisonReport(base, baseName, runs, metrics, threshold);
    }

    /** The same comparison, after one of its runs has got more repeats. */
    ComparisonReport with(Run grown) {
        UnaryOperator<Run> current = run -> run.directory().equals(grown.directory()) ? grown : run;
        List<Run> others = runs.stream().map(RunComparison::run).map(current).toList();
        return of(current.apply(baseRun), baseName, others, metrics, threshold);
    }

    public Conclusion conclusion(RunComparison run) {
        Omissions omissions = Omissions.of(run, metrics);
        return run.criteria().comparesEngines()
                ? EngineAgreement.of(run, omissions)
                : Conclusion.of(run, metrics, omissions);
    }

    /** How to read a run's tables. */
    public String explanation(RunComparison run) {
        return run.criteria().comparesEngines() ? OF_ENGINES : OF_VERSIONS;
    }

    /** Whether every test that the runs have planned, and every metric that the user has named, could be compared. */
    public boolean isComplete() {
        return runs.stream().allMatch(run -> Omissions.of(run, metrics).gaps().isEmpty());
    }

    /** What was not compared, a sentence each. The formats for people have them in their conclusions. */
    public List<String> omissions() {
        return runs.stream()
                .flatMap(run -> Omissions.of(run, metrics).sentences().stream())
                .toList();
    }

    public boolean hasBaseAmongRuns() {
        return runs.stream().anyMatch(RunComparison::isWithItself);
    }

    /** How many verdicts and metrics got worse beyond the threshold; 0 without one. */
    public long regressions() {
        return runs.stream().mapToLong(RunComparison::regressions).sum();
    }

    /** How many cells the base has in common with the run that has the fewest of them. */
    public int cellsInCommon() {
        return runs.stream().mapToInt(run -> run.cells().size()).min().orElse(0);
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
            addTable(lines, run, run.changedVerdicts());
            addTable(lines, run, run.overallFigures());
            addTable(lines, run, run.changedFigures());
            lines.add(baseName + ": " + base());
            lines.add("run: " + run.describe());
            lines.addAll(run.notes());
            lines.add(run.summary());
        }
        return String.join("\n", lines) + "\n";
    }

    private static void addTable(List<String> lines, RunComparison run, List<ChangedMetric> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<ChangedMetric> shown = rows.stream().limit(MAX_TEXT_ROWS).toList();
        List<TextTable.Column<ChangedMetric>> columns = new ArrayList<>();
        for (ChangeColumn column : ChangeColumn.of(shown)) {
            columns.add(new TextTable.Column<>(column.title(run, rows), column.isNumber(), column::text));
        }
        lines.addAll(new TextTable<>(columns).lines(shown));
        if (rows.size() > MAX_TEXT_ROWS) {
            lines.add("  ... and " + (rows.size() - MAX_TEXT_ROWS) + " more; --format csv has all of them");
        }
        lines.add("");
    }
}
