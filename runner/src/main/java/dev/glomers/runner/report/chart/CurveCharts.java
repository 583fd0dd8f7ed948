package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.EffectSummary;
import dev.glomers.runner.report.analysis.EffectWords;
import dev.glomers.runner.report.analysis.ScalingSeries;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.chart.Figure.Picture;
import dev.glomers.runner.report.effects.Condition;
import dev.glomers.runner.report.effects.Curve;
import dev.glomers.runner.report.effects.HarnessEffect;
import dev.glomers.runner.report.effects.VariantEffects;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The curves of cases in which several conditions vary: a picture for each metric, with a panel for each case and
 * numeric condition. {@link GrowthCharts} draws the curves of all other runs.
 */
public final class CurveCharts {
    private static final List<Metric> METRICS = List.of(
            Metric.MSGS_PER_OP,
            Metric.THROUGHPUT,
            Metric.DOWNTIME,
            Metric.OP_P50,
            Metric.OP_P95,
            Metric.STABLE_P50,
            Metric.STABLE_MAX);

    /** The pictures that report.md has, too. */
    private static final List<Metric> FOREMOST = List.of(Metric.MSGS_PER_OP, Metric.THROUGHPUT, Metric.OP_P50);

    private static final int MAX_PANELS = 12;
    private static final int HEIGHT = 130;

    private final Metric metric;
    private final List<String> nemeses = new ArrayList<>();

    private CurveCharts(Metric metric) {
        this.metric = metric;
    }

    public static List<Figure> of(Variation variation, EffectSummary summary) {
        List<String> scaled =
                ScalingSeries.of(variation).stream().map(ScalingSeries::name).toList();
        List<VariantEffects> variants = summary.variants().stream()
                .filter(it -> variation.named()
                        && !scaled.contains(it.variant().cells().get(0).name()))
                .toList();
        Map<String, Picture> choices = new LinkedHashMap<>();
        for (Metric metric : METRICS) {
            new CurveCharts(metric).picture(variants).ifPresent(picture -> choices.put(metric.words(), picture));
        }
        return Figure.of("curves", "How each metric depends on a number", "metric", choices);
    }

    private Optional<Picture> picture(List<VariantEffects> variants) {
        List<Panel> panels = new ArrayList<>();
        for (VariantEffects effects : variants) {
            for (Condition condition : effects.variant().conditions()) {
                List<Curve> curves = Curve.of(effects.variant(), metric, condition);
                if (!curves.isEmpty()) {
                    panels.add(panel(effects, curves));
                }
            }
        }
        if (panels.isEmpty()) {
            return Optional.empty();
        }
        List<Chart.Entry> legend = nemeses.stream()
                .map(it -> new Chart.Entry(MarkStyle.ofSeries(nemeses.indexOf(it), true), EffectWords.underNemesis(it)))
                .toList();
        String title = "curves of " + metric.words();
        Chart chart = Chart.of(title, legend, panels.subList(0, Math.min(MAX_PANELS, panels.size())));
        String caption = Figure.sentences(
                "Each point is a mean over the other conditions.",
                "A heading names the shape of the curve"
                        + (nemeses.size() > 1 ? " " + legend.get(0).name() : "") + ", if the data can tell.",
                panels.size() > MAX_PANELS ? "Only the first " + MAX_PANELS + " curves are drawn." : "");
        String file = FOREMOST.contains(metric) ? "report-curves-" + metric.label() + ".svg" : "";
        return Optional.of(new Picture(file, "Curves: " + metric.words(), chart, caption));
    }

    private Panel panel(VariantEffects effects, List<Curve> curves) {
        List<Layer> layers = new ArrayList<>();
        List<Point> all = new ArrayList<>();
        for (Curve curve : curves) {
            if (!nemeses.contains(curve.nemesis())) {
                nemeses.add(curve.nemesis());
            }
            List<Point> points = IntStream.range(0, curve.values().size())
                    .mapToObj(place -> point(curve, place))
                    .toList();
            layers.add(Layer.curve(nemeses.indexOf(curve.nemesis()), points, CellReference.NONE));
            layers.add(Layer.marks(nemeses.indexOf(curve.nemesis()), "", points));
            all.addAll(points);
        }
        Curve first = curves.get(0);
        Axis across = new Axis(
                EffectWords.axis(first.condition()),
                Scale.at(all.stream().map(Point::x).toList()));
        Axis upwards = new Axis(
                Numbers.nameWithUnit(metric),
                Scale.over(all.stream().map(Point::y).toList(), false));
        String title = effects.variant().label() + shape(effects, first);
        return new PointPanel(title, HEIGHT, across, upwards, layers, List.of(), List.of(), "");
    }

    private Point point(Curve curve, int place) {
        String words = Numbers.withUnit(metric, curve.y(place)) + " " + EffectWords.underNemesis(curve.nemesis());
        return new Point(curve.x(place), curve.y(place), true, words, CellReference.NONE);
    }

    private String shape(VariantEffects effects, Curve curve) {
        boolean isOfHarness = effects.found().stream()
                .filter(effect ->
                        effect.metric() == metric && effect.condition().equals(curve.condition()))
                .anyMatch(effect -> HarnessEffect.of(effects.variant(), effect).isPresent());
        if (isOfHarness) {
            return ": may come from the harness";
        }
        return curve.shape()
                .filter(shape -> !metric.isUsuallyZero())
                .map(shape -> ": " + EffectWords.of(shape))
                .orElse("");
    }
}
