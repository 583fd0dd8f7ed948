package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Line;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One metric against another, with a point for each setting that {@code tune} found.
 * It also shows the limits of their cells.
 */
public final class TradeoffPicture {
    private static final int HEIGHT = 230;
    private static final int MAX_NAMED = 12;

    private record Rival(String name, CellGroup tests, String address) {
        private double value(Metric metric) {
            return Sample.meanOf(tests.cells(), metric).orElseThrow();
        }

        private boolean isValid() {
            return tests.cells().stream().allMatch(cell -> cell.status() == CellStatus.VALID);
        }

        private boolean hasPassed() {
            return tests.outcome() == Outcome.PASSED;
        }
    }

    private final Metric x;
    private final Metric y;
    private final List<Rival> rivals;
    private final List<Line> lines;

    private TradeoffPicture(List<Rival> all, Metric x, Metric y) {
        this.x = x;
        this.y = y;
        this.rivals = all.stream()
                .filter(rival -> !rival.tests().figures(x).isEmpty()
                        && !rival.tests().figures(y).isEmpty())
                .toList();
        this.lines = rivals.stream()
                .flatMap(rival -> rival.tests().first().expectations().stream())
                .flatMap(expectation -> Bound.of(expectation).stream())
                .filter(bound -> bound.metric() == x || bound.metric() == y)
                // A limit far beyond all measurements would squeeze the chart.
                .filter(bound -> rivals.stream().anyMatch(rival -> bound.value() <= 2 * rival.value(bound.metric())))
                .distinct()
                .map(bound -> new Line(bound.metric() == x, bound.value(), bound.text()))
                .toList();
    }

    /** What {@code tune} minimized, against each metric with a limit. */
    public static List<Figure> of(TunedRun tuned, Function<CellRecord, String> addresses) {
        List<Rival> rivals = tuned.settings().stream()
                .map(setting -> new Rival(tuned.name(setting), setting, addresses.apply(setting.first())))
                .toList();
        List<Metric> metrics = tuned.metrics().stream().distinct().toList();
        List<Figure> figures = new ArrayList<>();
        for (Metric across : metrics.subList(1, metrics.size())) {
            TradeoffPicture tradeoff = new TradeoffPicture(rivals, across, metrics.get(0));
            if (!tradeoff.rivals.isEmpty()) {
                figures.add(tradeoff.picture(figures.isEmpty() ? "tradeoff" : "tradeoff-" + across.label()));
            }
        }
        return figures;
    }

    private Point point(Rival rival) {
        String words = Stream.of(y, x)
                .map(metric -> metric.words() + " " + Numbers.withUnit(metric, rival.value(metric)))
                .collect(joining("\n", rival.name() + "\n", ""));
        return new Point(
                rival.value(x),
                rival.value(y),
                rival.hasPassed(),
                words,
                new CellReference(rival.address(), rivals.indexOf(rival)));
    }

    private Figure picture(String id) {
        List<Point> frontier = frontier();
        List<Layer> layers = new ArrayList<>(List.of(new Layer(Layer.Kind.FRONTIER, -1, "", frontier)));
        rivals.forEach(rival -> layers.add(Layer.marks(0, "", List.of(point(rival)))));
        List<Chart.Entry> legend = List.of(new Chart.Entry(MarkStyle.ofAlternative(0), "candidates"));
        List<PointPanel.Name> names = rivals.size() > MAX_NAMED
                ? List.of()
                : rivals.stream()
                        .map(rival -> new PointPanel.Name(rival.name(), point(rival)))
                        .toList();
        Axis across = new Axis(Numbers.nameWithUnit(x), Scale.over(measurements(true), true));
        Axis upwards = new Axis(Numbers.nameWithUnit(y), Scale.over(measurements(false), false));
        PointPanel panel = new PointPanel("", HEIGHT, across, upwards, layers, lines, names);
        Chart chart = Chart.of(y.words() + " against " + x.words(), legend, List.of(panel));
        return new Figure(id, "The trade-off with the " + x.words(), chart, caption(frontier.size() > 1));
    }

    /** The Pareto frontier: the points of the valid rivals that no other valid rival dominates. */
    private List<Point> frontier() {
        List<Rival> valid = rivals.stream().filter(Rival::isValid).toList();
        return valid.stream()
                .filter(rival -> valid.stream().noneMatch(other -> isNoWorse(other, rival) && !isNoWorse(rival, other)))
                .map(this::point)
                .sorted(comparingDouble(Point::x).thenComparingDouble(Point::y))
                .toList();
    }

    private boolean isNoWorse(Rival one, Rival other) {
        return Stream.of(x, y).allMatch(it -> (one.value(it) - other.value(it)) * (it.lessIsBetter() ? 1 : -1) <= 0);
    }

    private List<Double> measurements(boolean across) {
        List<Double> measurements = new ArrayList<>();
        rivals.forEach(rival -> measurements.add(rival.value(across ? x : y)));
        lines.stream().filter(line -> line.upright() == across).forEach(line -> measurements.add(line.at()));
        return measurements;
    }

    private String caption(boolean hasFrontier) {
        return Figure.sentences(
                (y.lessIsBetter() ? "Lower" : "Upper") + (x.lessIsBetter() ? " left" : " right") + " is better.",
                hasFrontier ? "The dotted line is the Pareto frontier." : "",
                rivals.stream().allMatch(Rival::hasPassed) ? "" : "Hollow marks missed an expectation with some seed.");
    }
}
