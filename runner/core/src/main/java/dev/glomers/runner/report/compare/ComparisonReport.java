package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.effects.ReportedMetrics;
import dev.glomers.runner.report.format.Markdown;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/** Compares runs with a base run, which it calls {@code base} or {@code baseline release-1}. */
public record ComparisonReport(
        Run baseRun, String baseName, List<RunComparison> runs, List<Metric> metrics, OptionalDouble threshold) {
    /** What a gate makes of a comparison. */
    public enum Verdict {
        PASSED,
        FAILED,
        /** A change beyond the threshold may be chance, or something could not be judged. */
        UNDECIDED
    }

    /** The configurations of one run in which more seeds could decide something. */
    public record Undecided(Run run, List<CellGroup> groups) {}

    public enum Format {
        TEXT,
        HTML,
        MARKDOWN,
        /** A row for each metric of each cell, changed or not. */
        CSV,
        /** The same rows as an array of objects. */
        JSON
    }

    /** The metrics that are compared if the user names none: those that the experiments report, and then the key ones. */
    public static List<Metric> metricsOf(List<Run> runs) {
        return ReportedMetrics.withKey(runs);
    }

    /** @param threshold the share by which a metric may get worse, 0.05 for 5 %; empty if nothing is to fail */
    public static ComparisonReport of(
            Run base, String baseName, List<Run> others, List<Metric> metrics, OptionalDouble threshold) {
        List<RunComparison> runs = others.stream()
                .map(run -> RunComparison.of(base, run, metrics, threshold, others.size()))
                .toList();
        return new ComparisonReport(base, baseName, runs, metrics, threshold);
    }

    public Conclusion conclusion(RunComparison run) {
        return Conclusion.of(run, metrics, Omissions.of(run, metrics));
    }

    /** A few sentences that say whether the engines agree; none for runs of one engine. */
    public List<String> agreement() {
        return runs.stream()
                .filter(run -> run.criteria().comparesEngines())
                .flatMap(run -> EngineAgreement.of(run).lines().stream())
                .toList();
    }

    /** A gate never passes for lack of evidence. */
    public Verdict verdict() {
        if (regressions() > 0) {
            return Verdict.FAILED;
        }
        boolean isOpen =
                runs.stream().anyMatch(run -> !run.possibleRegressions().isEmpty());
        return isOpen || !isComplete() ? Verdict.UNDECIDED : Verdict.PASSED;
    }

    /** The base comes first: its node is the one that may be gone, and then the other runs need no more repeats. */
    public List<Undecided> undecided() {
        Map<Run, Set<CellGroup>> sides = new LinkedHashMap<>();
        for (RunComparison run : runs) {
            for (CellComparison cell : run.undecidedCells()) {
                sides.computeIfAbsent(run.base(), any -> new LinkedHashSet<>()).add(cell.base());
                sides.computeIfAbsent(run.run(), any -> new LinkedHashSet<>()).add(cell.other());
            }
        }
        return sides.entrySet().stream()
                .map(side -> new Undecided(side.getKey(), List.copyOf(side.getValue())))
                .toList();
    }

    /** Whether every test that the runs have planned, and every metric that the user has named, could be compared. */
    boolean isComplete() {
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
            case TEXT -> String.join("\n", new ComparisonScreen(this, Integer.MAX_VALUE).verbose()) + "\n";
            case HTML -> Assets.render("compare.jte", new ComparisonPage(this, new CellLinks(directory)));
            case MARKDOWN -> markdown(Map.of());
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

    /** The picture of the run at this index, as an SVG file. Empty if no metric can be drawn. */
    public Optional<String> picture(int index) {
        return Optional.of(runs.get(index))
                .filter(run -> !Scatter.leading(run).isEmpty())
                .map(Scatter::file);
    }

    /** @param pictures the addresses of the {@link #picture}s that have been saved, by their indexes */
    public String markdown(Map<Integer, String> pictures) {
        return Markdown.render("compare.jte", new Illustrated(this, pictures));
    }

    public record Illustrated(ComparisonReport report, Map<Integer, String> pictures) {}
}
