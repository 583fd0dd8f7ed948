package dev.glomers.runner.report.compare;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ReportedMetrics;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** One metric of two runs, with a dot for each configuration. A dot on the diagonal has the same mean in both. */
record Scatter(RunComparison run, Metric metric, List<JudgedMetric> dots) {
    private static final List<Metric> USUAL = List.of(Metric.MSGS_PER_OP, Metric.STABLE_P50, Metric.OP_P95);
    private static final List<Judgement> SERIES =
            List.of(Judgement.UNDECIDED, Judgement.IMPROVEMENT, Judgement.DIFFERENT, Judgement.REGRESSION);
    private static final List<Chart.Entry> LEGEND = List.of(
            new Chart.Entry(MarkStyle.ofSeries(0, true), "no clear change"),
            new Chart.Entry(MarkStyle.ofSeries(2, true), "improvement"),
            new Chart.Entry(MarkStyle.ofSeries(1, true), "clearly different"),
            new Chart.Entry(MarkStyle.ofSeries(1, true), "regression"));
    private static final int HEIGHT = 200;
    private static final int PANELS = 3;
    /** A file has two panels in a row. */
    private static final int PANELS_OF_FILE = 4;

    static List<Scatter> leading(RunComparison run) {
        return all(run).limit(PANELS).toList();
    }

    /** An SVG file. */
    static String file(RunComparison run) {
        return chart(all(run).limit(PANELS_OF_FILE).toList(), cell -> CellReference.NONE)
                .file();
    }

    /** The most important change comes first, then the reported metrics, and then those that have changed visibly. */
    private static Stream<Scatter> all(RunComparison run) {
        Map<Metric, List<JudgedMetric>> dots = CellGroup.by(
                run.settings()
                        .filter(it -> it.deltas().get(0).isMeasured() && it.smaller() >= 0)
                        .toList(),
                JudgedMetric::metric);
        List<Metric> changed = Stream.concat(run.clear(), run.suspects().limit(1))
                .filter(run::isOutsideBand)
                .map(JudgedMetric::metric)
                .toList();
        List<Metric> reported = ReportedMetrics.of(List.of(run.base(), run.run()));
        Stream<Metric> others = run.findings().map(JudgedMetric::metric);
        return Stream.of(changed.stream().limit(1), reported.stream(), changed.stream(), USUAL.stream(), others)
                .flatMap(Function.identity())
                .distinct()
                .map(metric -> new Scatter(run, metric, dots.getOrDefault(metric, List.of())))
                .filter(scatter -> !scatter.dots().isEmpty());
    }

    static Chart chart(List<Scatter> scatters, Function<CellComparison, CellReference> link) {
        String title = "The mean of each configuration in both runs. On the diagonal, they are equal";
        return Chart.of(
                title, LEGEND, scatters.stream().map(it -> it.panel(link)).toList());
    }

    /** {@code 1 of 66 over 25 % apart}. */
    private String count() {
        long outside = dots.stream().filter(run::isOutsideBand).count();
        return "%s of %s over %s apart"
                .formatted(outside, dots.size(), Numbers.percent(run.criteria().band(metric) - 1));
    }

    private PointPanel panel(Function<CellComparison, CellReference> link) {
        List<Double> means = dots.stream()
                .flatMap(it -> Stream.of(it.smaller(), it.larger()))
                .toList();
        Scale scale = Scale.over(means, metric.unit() == Metric.Unit.MILLIS);
        List<Layer> layers =
                new ArrayList<>(Layer.diagonal(scale, run.criteria().band(metric)));
        new TreeMap<>(CellGroup.by(dots, this::series))
                .forEach((series, own) -> layers.add(Layer.marks(
                        series,
                        "",
                        own.stream()
                                .map(dot -> point(dot, link.apply(dot.cell())))
                                .toList())));
        String unit = metric.unit() == Metric.Unit.MILLIS ? ", ms" : "";
        Axis across = new Axis(run.baseTitle() + unit, scale);
        Axis upwards = new Axis(run.runTitle() + unit, scale);
        String title = metric.words() + ":\n" + count();
        return new PointPanel(title, HEIGHT, across, upwards, layers, List.of());
    }

    /** A dot has the colour of a clear change that it takes part in. */
    private int series(JudgedMetric dot) {
        Stream<JudgedMetric> means = run.overall()
                .filter(mean -> mean.metric() == metric
                        && mean.change().isRise() == dot.change().isRise())
                .filter(mean -> dot.change().exceedsThreshold() && mean.deltas().containsAll(dot.deltas()));
        return Stream.concat(Stream.of(dot), means)
                .map(it -> SERIES.indexOf(it.judgement()))
                .reduce(0, Math::max);
    }

    private static Point point(JudgedMetric dot, CellReference reference) {
        Difference row = dot.row();
        String words = "%s: %s → %s, %s".formatted(row.where(), row.before(), row.after(), row.ratio());
        return new Point(dot.change().before(), dot.change().after(), true, words, reference);
    }
}
