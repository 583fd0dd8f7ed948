package dev.glomers.runner.report.compare;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Spread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Compares a run of Maelstrom with one of the bench, and says why metrics differ by more than 5 %. */
public record FidelityReport(Run maelstrom, Run bench, List<CellComparison> cells) {
    private static final List<Metric> METRICS = List.of(
            Metric.SERVER_MESSAGES,
            Metric.MSGS_PER_OP,
            Metric.STABLE_P50,
            Metric.STABLE_MAX,
            Metric.OPS,
            Metric.OP_P50);
    private static final List<Chart.Entry> LEGEND = List.of(
            new Chart.Entry(MarkStyle.ofSeries(0, true), Metric.SERVER_MESSAGES.label()),
            new Chart.Entry(MarkStyle.ofSeries(1, true), Metric.STABLE_P50.label()),
            new Chart.Entry(MarkStyle.ofSeries(3, true), Metric.STABLE_MAX.label()),
            new Chart.Entry(MarkStyle.ofSeries(2, false), Metric.OPS.label()));

    /** Metrics that differ by less count as the same. */
    private static final double CLOSE = 0.05;
    /** With this many runs, another run lies outside their range one time in five. */
    private static final int SEVERAL = 9;
    /** Standard deviations. */
    private static final double CERTAIN = 3;

    /**
     * @throws IllegalArgumentException if the runs have no cell in common, or are not of Maelstrom and then the bench
     */
    public static FidelityReport of(Run maelstrom, Run bench) {
        String first = maelstrom.manifest().harness();
        String second = bench.manifest().harness();
        if (RunClock.isOfBench(maelstrom.manifest()) || !RunClock.isOfBench(bench.manifest())) {
            throw new IllegalArgumentException(
                    "found %s and then %s; expected a run of Maelstrom and then one of the simulator"
                            .formatted(first, second));
        }
        RunComparison comparison = RunComparison.of(maelstrom, bench, METRICS, OptionalDouble.empty());
        if (comparison.cells().isEmpty()) {
            throw new IllegalArgumentException(
                    "found no cell that both runs have; expected runs of the same experiment");
        }
        return new FidelityReport(maelstrom, bench, comparison.cells());
    }

    public String markdown() {
        return Markdown.render("fidelity.jte", this);
    }

    public List<String> runs() {
        return List.of(RunComparison.describe(maelstrom), RunComparison.describe(bench));
    }

    public String verdicts() {
        long same = cells.stream().filter(it -> it.hasSameVerdict()).count();
        return "the same in " + same + " of " + Plural.of(cells.size(), "cell");
    }

    /** The rows of each metric's table, by its title. */
    public Map<String, List<List<String>>> tables() {
        Map<String, List<List<String>>> tables = new LinkedHashMap<>();
        for (Metric metric : METRICS) {
            List<List<String>> rows = new ArrayList<>();
            for (CellComparison cell : cells) {
                delta(cell, metric).ifPresent(it -> {
                    String base = range(metric, it.base());
                    String other = range(metric, it.other());
                    rows.add(List.of(it.cell(), base, other, ChangeText.change(it.changeOfMedians()), why(cell, it)));
                });
            }
            if (!rows.isEmpty()) {
                tables.put(Numbers.head(metric), rows);
            }
        }
        return tables;
    }

    /** {@code 295}, or {@code 295 (274–301)} with the minimum and maximum of several runs. */
    private static String range(Metric metric, Spread measurements) {
        String median = Numbers.figure(metric, measurements.median());
        String least = Numbers.figure(metric, measurements.min());
        String most = Numbers.figure(metric, measurements.max());
        return least.equals(most) ? median : median + " (" + least + "–" + most + ")";
    }

    /** Why the bench and Maelstrom have different metrics; empty if they are close. */
    private String why(CellComparison cell, Delta delta) {
        if (isClose(delta)) {
            return "";
        }
        // Clients pause for up to twice the mean, so the variance of the number of ops is a third of it.
        double variance = (delta.base().median() + delta.other().median()) / 3;
        boolean isOfRandomGaps =
                Math.abs(delta.other().median() - delta.base().median()) <= CERTAIN * Math.sqrt(variance);
        if (delta.metric() == Metric.OPS && isOfRandomGaps) {
            return "chance: the pauses between ops are random";
        }
        Comparability runs = new Comparability(maelstrom.manifest(), bench.manifest());
        if (runs.has(RunClock.REAL) && (delta.metric() == Metric.OPS || delta.metric() == Metric.OP_P50)) {
            return "the machine: on the real clock, nodes and clients wait for a processor";
        }
        if (delta.obstacle() == Comparability.Obstacle.SHORT_LATENCY && !runs.has(RunClock.REAL)) {
            return "the harness: each adds its own small delay to a message";
        }
        if (delta.metric() == Metric.MSGS_PER_OP && isClose(cell, Metric.SERVER_MESSAGES)) {
            return "the same number of messages for a different number of ops";
        }
        if (delta.metric() == Metric.SERVER_MESSAGES && isClose(cell, Metric.MSGS_PER_OP)) {
            return "the same number for each op, but a different number of ops";
        }
        double ofMaelstrom = delta.base().median();
        if (delta.other().min() <= ofMaelstrom && ofMaelstrom <= delta.other().max()) {
            return "within the range of the simulator's seeds";
        }
        if (delta.other().count() >= SEVERAL) {
            return "outside the range of the simulator's seeds";
        }
        return cell.hasFaults() && !runs.haveSameFaults(cell.base(), cell.other())
                ? "different faults: " + runs.causeOfDifferentFaults()
                : "may be chance: too few runs";
    }

    private static boolean isClose(CellComparison cell, Metric metric) {
        return cell.deltas().stream().anyMatch(delta -> delta.metric() == metric && isClose(delta));
    }

    private static boolean isClose(Delta delta) {
        return Math.abs(delta.changeOfMedians()) <= CLOSE;
    }

    /** An SVG with the bench's metrics as multiples of Maelstrom's: a row for each cell without faults. */
    public String picture() {
        List<RowPanel.Row> rows = new ArrayList<>();
        for (CellComparison cell : cells) {
            List<RowPanel.Mark> marks = new ArrayList<>();
            List<RowPanel.Span> spans = new ArrayList<>();
            for (Chart.Entry entry : LEGEND) {
                Metric.of(entry.name()).flatMap(metric -> delta(cell, metric)).ifPresent(delta -> {
                    double multiple = delta.other().median() / delta.base().median();
                    String words = "%s, %s: Maelstrom %s, simulator %s"
                            .formatted(
                                    cell.cell(),
                                    Numbers.head(delta.metric()),
                                    Numbers.figure(delta.metric(), delta.base().median()),
                                    Numbers.figure(delta.metric(), delta.other().median()));
                    marks.add(new RowPanel.Mark(LEGEND.indexOf(entry), multiple, "", words));
                    spans.add(new RowPanel.Span(Math.min(1, multiple), Math.max(1, multiple), false));
                });
            }
            if (!cell.hasFaults()) {
                rows.add(new RowPanel.Row(cell.cell(), "", CellReference.NONE, spans, marks));
            }
        }
        String title = "The simulator's metrics as multiples of Maelstrom's, in cells without faults";
        Scale scale = Scale.over(RowPanel.values(rows), false);
        Axis axis = new Axis("the simulator's value as a multiple of Maelstrom's", scale);
        return Chart.of(title, LEGEND, List.of(RowPanel.of(axis, rows))).file();
    }

    /** Empty if the base is 0, which has no multiple. */
    private static Optional<Delta> delta(CellComparison cell, Metric metric) {
        return cell.deltas().stream()
                .filter(delta -> delta.metric() == metric && delta.base().median() > 0)
                .findFirst();
    }
}
