package dev.glomers.runner.compare;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CsvText;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.Figure;
import dev.glomers.runner.report.Markdown;
import dev.glomers.runner.statistics.Interval;
import dev.glomers.runner.statistics.PassRate;
import dev.glomers.runner.statistics.Spread;
import dev.glomers.runner.text.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Compares runs with a base run, which it calls {@code base} or {@code baseline release-1}. */
public record ComparisonReport(Run baseRun, String baseName, List<RunComparison> runs) {
    /** The metrics that are compared if the user names none. */
    public static final List<Metric> USUAL_METRICS = Metric.key();

    /** How to read a comparison. */
    public static final String EXPLANATION =
            "✗ worse, ✓ better. Less is better, except for ok-fraction and counts of what succeeded. Figures are"
                    + " medians over a cell's repetitions. The 95 % interval of a figure is that of the difference of the"
                    + " medians (percentile bootstrap, seeded), and that of a verdict is that of the difference of the"
                    + " pass rates (Newcombe). If an interval contains 0, the change may be chance: not sure. n=1 means"
                    + " one sample, which is too few to judge.";

    private static final TextTable<ChangedFigure> TABLE = new TextTable<>(
            TextTable.text("", row -> row.direction().sign()),
            TextTable.text("cell", ChangedFigure::cell),
            TextTable.text("figure", ChangedFigure::figure),
            TextTable.figure("base", ChangedFigure::base),
            TextTable.figure("run", ChangedFigure::other),
            TextTable.figure("change", ChangedFigure::change),
            TextTable.figure("95 % interval", ChangedFigure::interval),
            TextTable.text("", row -> row.judgement() + (row.regression() ? ", regression" : "")));
    private static final int MAX_TEXT_ROWS = 40;

    public enum Format {
        TEXT,
        HTML,
        MARKDOWN,
        /** A row for each figure of each cell, changed or not. */
        CSV,
        /** The same rows as an array of objects. */
        JSON
    }

    /** @param threshold the share by which a figure may get worse, 0.05 for 5 %; empty to judge nothing */
    public static ComparisonReport of(
            Run base, String baseName, List<Run> others, List<Metric> metrics, OptionalDouble threshold) {
        Stream<RunComparison> runs = others.stream().map(run -> RunComparison.of(base, run, metrics, threshold));
        return new ComparisonReport(base, baseName, runs.toList());
    }

    /** How many verdicts and figures got worse beyond the threshold; 0 without one. */
    public long regressions() {
        return runs.stream().mapToLong(RunComparison::regressions).sum();
    }

    public int cellsInCommon() {
        return runs.stream().mapToInt(run -> run.cells().size()).sum();
    }

    /** The comparison in this format, with a line break at its end. The same runs always give the same text. */
    public String as(Format format) {
        return switch (format) {
            case TEXT -> text();
            case HTML -> Assets.render("compare.jte", this);
            case MARKDOWN -> Markdown.render("compare.jte", this);
            case CSV -> FigureTable.csv(runs);
            case JSON -> FigureTable.json(runs);
        };
    }

    public String title() {
        return baseRun.manifest().experiment() + ": runs compared";
    }

    public String base() {
        return RunComparison.describe(baseRun);
    }

    /** A run's figures as multiples of the base's; null if none changed. */
    public @Nullable Figure picture(int place) {
        return ChangePicture.of(runs.get(place), place);
    }

    private String text() {
        List<String> lines = new ArrayList<>(List.of(baseName + ": " + base()));
        for (RunComparison run : runs) {
            lines.add("run: " + run.describe());
            lines.add("");
            addTable(lines, run.changedVerdicts());
            addTable(lines, run.changedFigures());
            lines.addAll(run.notes());
            lines.add(run.summary());
            if (!run.gate().isEmpty()) {
                lines.add(run.gate());
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private static void addTable(List<String> lines, List<ChangedFigure> rows) {
        if (rows.isEmpty()) {
            return;
        }
        lines.addAll(TABLE.lines(rows.stream().limit(MAX_TEXT_ROWS).toList()));
        if (rows.size() > MAX_TEXT_ROWS) {
            lines.add("  ... and " + (rows.size() - MAX_TEXT_ROWS) + " more; --format csv has all of them");
        }
        lines.add("");
    }

    /** The table for programs, with exact figures. The change is a share of the base, and missing where that is 0. */
    static final class FigureTable {
        private static final JsonMapper MAPPER = new JsonMapper();
        private static final Pattern WORD_START = Pattern.compile("[-:](.)");

        private FigureTable() {}

        static String csv(List<RunComparison> runs) {
            return CsvText.table(rows(runs));
        }

        /** An array of objects, one on each line, with camel-case names: {@code differenceLow} for {@code difference:low}. */
        static String json(List<RunComparison> runs) {
            return rows(runs).stream().map(FigureTable::object).collect(joining(",\n", "[\n", "\n]\n"));
        }

        private static String object(Map<String, @Nullable Object> row) {
            Map<String, @Nullable Object> named = new LinkedHashMap<>();
            row.forEach((name, value) -> {
                Matcher wordStart = WORD_START.matcher(name);
                named.put(wordStart.replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT)), value);
            });
            return MAPPER.writeValueAsString(named);
        }

        private static List<Map<String, @Nullable Object>> rows(List<RunComparison> runs) {
            List<Map<String, @Nullable Object>> rows = new ArrayList<>();
            for (RunComparison run : runs) {
                for (CellComparison cell : run.cells()) {
                    PassRate before = cell.base().passRate();
                    PassRate after = cell.other().passRate();
                    Map<String, @Nullable Object> verdict = row(run, cell, "pass-rate", before.total(), after.total());
                    double change = (after.fraction() - before.fraction()) / before.fraction();
                    boolean isJudged = cell.change() != CellComparison.VerdictChange.UNKNOWN;
                    Optional<Interval> rise = isJudged ? Optional.of(before.riseTo(after)) : Optional.empty();
                    putFigures(verdict, before.fraction(), after.fraction(), change, rise);
                    verdict.put("judgement", cell.judgementInWords());
                    verdict.put("regression", run.isRegression(cell));
                    rows.add(verdict);
                    for (Delta delta : cell.deltas()) {
                        String metric = delta.metric().label();
                        Spread base = delta.base();
                        Spread other = delta.other();
                        Map<String, @Nullable Object> row = row(run, cell, metric, base.count(), other.count());
                        putFigures(row, base.median(), other.median(), delta.change(), delta.interval());
                        row.put("judgement", delta.judgementInWords());
                        row.put("regression", run.isRegression(delta));
                        rows.add(row);
                    }
                }
            }
            return rows;
        }

        private static Map<String, @Nullable Object> row(
                RunComparison run, CellComparison cell, String figure, int baseCount, int count) {
            Map<String, @Nullable Object> row = new LinkedHashMap<>();
            row.put("base-run", RunComparison.name(run.base()));
            row.put("run", RunComparison.name(run.run()));
            row.put("cell", cell.cell());
            row.put("name", cell.other().name());
            row.put("figure", figure);
            row.put("base-n", baseCount);
            row.put("n", count);
            return row;
        }

        private static void putFigures(
                Map<String, @Nullable Object> row,
                double base,
                double value,
                double change,
                Optional<Interval> interval) {
            row.put("base", base);
            row.put("value", value);
            row.put("change", change);
            row.put("difference:low", interval.map(Interval::low).orElse(null));
            row.put("difference:high", interval.map(Interval::high).orElse(null));
            row.replaceAll(
                    (name, figure) -> figure instanceof Double number && !Double.isFinite(number) ? null : figure);
        }
    }

    /** A run's figures as multiples of the base's: a panel for each metric, a row for each cell. */
    static final class ChangePicture {
        private static final int MOST_ROWS = 20;
        private static final int MOST_IN_WORDS = 8;
        /** Smaller multiples are drawn as this one. */
        private static final double LEAST = 1e-3;

        private static final List<Chart.Entry> LEGEND =
                List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), "run"), new Chart.Entry(MarkStyle.LIMIT, "base"));

        private ChangePicture() {}

        private static boolean hasMultiple(Delta delta) {
            return delta.base().median() > 0 && delta.other().median() > 0;
        }

        /** The base with this difference, as a multiple of the base. */
        private static double multiple(Delta delta, double difference) {
            return Math.max(
                    LEAST, (delta.base().median() + difference) / delta.base().median());
        }

        private static String figures(Delta delta) {
            return delta.before() + " → " + delta.after();
        }

        /** Null if no figure changed. */
        static @Nullable Figure of(RunComparison run, int place) {
            List<Delta> all = run.deltas().toList();
            if (all.stream().allMatch(Delta::looksTheSame)) {
                return null;
            }
            Map<Metric, List<Delta>> byMetric = all.stream()
                    .filter(ChangePicture::hasMultiple)
                    .collect(groupingBy(Delta::metric, LinkedHashMap::new, toList()));
            byMetric.values().removeIf(deltas -> deltas.stream().allMatch(Delta::looksTheSame));
            String title = "figures as multiples of the base's; the table below has the values";
            List<Panel> panels = panels(byMetric);
            Chart chart = new Chart(title, LEGEND, "times the base (logarithmic)", panels, List.of(), false);
            String heading = "Figures as multiples of the base's";
            return new Figure("changes-" + place, new Figure.Picture("", heading, chart, caption(all, byMetric)));
        }

        private static List<Panel> panels(Map<Metric, List<Delta>> byMetric) {
            Map<Metric, List<RowPanel.Row>> rows = new LinkedHashMap<>();
            byMetric.forEach((metric, deltas) -> rows.put(
                    metric, farthest(deltas).stream().map(ChangePicture::row).toList()));
            List<RowPanel.Row> all =
                    rows.values().stream().flatMap(List::stream).toList();
            Axis axis = new Axis("", Scale.ofMultiples(RowPanel.values(all)));
            List<Panel> panels = new ArrayList<>();
            rows.forEach((metric, each) -> panels.add(new RowPanel(metric.label(), axis, each, CellReference.NONE, 0)));
            return panels;
        }

        /** The largest changes, in the order of the cells. */
        private static List<Delta> farthest(List<Delta> deltas) {
            List<Delta> kept = deltas.stream()
                    .sorted(comparing(delta -> -Math.abs(StrictMath.log(multiple(delta, delta.difference())))))
                    .limit(MOST_ROWS)
                    .toList();
            return deltas.stream().filter(kept::contains).toList();
        }

        private static RowPanel.Row row(Delta delta) {
            double multiple = multiple(delta, delta.difference());
            double low = delta.interval().map(it -> multiple(delta, it.low())).orElse(Math.min(1, multiple));
            double high = delta.interval().map(it -> multiple(delta, it.high())).orElse(Math.max(1, multiple));
            Metric metric = delta.metric();
            String words = "%s: %s %s, %s, n=%s"
                    .formatted(
                            metric.label(),
                            figures(delta),
                            metric.unit().suffix(),
                            delta.changeInWords(),
                            delta.samples());
            List<RowPanel.Mark> marks =
                    List.of(new RowPanel.Mark(1, 1, "", "the base"), new RowPanel.Mark(0, multiple, "", words));
            return new RowPanel.Row(delta.cell(), figures(delta), new RowPanel.Span(low, high, false), marks);
        }

        private static String caption(List<Delta> all, Map<Metric, List<Delta>> byMetric) {
            List<String> rest = all.stream()
                    .filter(delta -> !hasMultiple(delta) && delta.difference() != 0)
                    .map(delta ->
                            "%s, %s: %s".formatted(delta.cell(), delta.metric().label(), figures(delta)))
                    .toList();
            int shown = Math.min(MOST_IN_WORDS, rest.size());
            String more = rest.size() > shown ? " and %s more".formatted(rest.size() - shown) : "";
            return Figure.sentences(
                    byMetric.values().stream().anyMatch(deltas -> deltas.size() > MOST_ROWS)
                            ? "Only the %s cells with the largest changes; the table has all.".formatted(MOST_ROWS)
                            : "",
                    all.stream().anyMatch(delta -> delta.interval().isPresent()) ? "Lines are 95 % intervals." : "",
                    rest.isEmpty()
                            ? ""
                            : "Changed from or to 0, which has no multiple: "
                                    + String.join("; ", rest.subList(0, shown)) + more + ".");
        }
    }
}
