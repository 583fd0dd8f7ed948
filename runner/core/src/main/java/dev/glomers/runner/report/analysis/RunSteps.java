package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Steps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the runs since which a cell passes, fails, or has other metrics, among the newest runs of an experiment.
 * {@link Steps} only finds where the level moves. {@link ChangeRule} judges the tests before and after, since runs with
 * the same seeds have no noise, so any change of a node would otherwise look like a certain step.
 */
public final class RunSteps {
    /** How many runs it looks at. */
    public static final int MAX_RUNS = 50;

    private static final int SHOWN = 3;
    /** Extremes such as the longest latency change with every detail of a node. */
    private static final List<Metric> METRICS =
            List.of(Metric.MSGS_PER_OP, Metric.STABLE_P50, Metric.OP_P95, Metric.OK_FRACTION);

    private static final String GRADE = "grade";

    /** The metrics of the oldest run come first. */
    private final Map<Series, List<Point>> series = new LinkedHashMap<>();

    private int runs;

    /** What is comparable from run to run: the same engine, parameters and metric, or {@code grade}, the pass rate. */
    private record Series(String test, String cell, boolean hasFaults, String metric) {}

    /** @param run counted from the newest */
    private record Point(int run, double figure, List<Sample.Observation> tests) {}

    /** {@code worse: 3d msgs-per-op 0.9 → 1.4}, with a size that orders the steps. */
    public record Shown(int run, String text, boolean isWorse, double size) {}

    /** Adds the next older run. */
    public void add(RunTable run) {
        if (runs == MAX_RUNS) {
            return;
        }
        Map<Series, List<Sample.Observation>> measurements = new LinkedHashMap<>();

        SortedMap<String, Integer> indexes = run.parameters();
        for (String[] row : run.rows()) {
            SortedMap<String, String> parameters = new TreeMap<>();
            indexes.forEach((name, index) -> parameters.put(name, row[index]));
            parameters.values().removeIf(String::isEmpty);
            String cell = CellGroup.idWithoutRepetition(row[run.index("cell")], parameters);
            parameters.keySet().removeAll(CellGroup.REPETITION);
            String test = run.summary().engine() + parameters;
            Map<String, Double> own = new LinkedHashMap<>();
            String grade = row[run.index(GRADE)];
            if (grade.equals(Grade.MET.label()) || grade.equals(Grade.MISSED.label())) {
                own.put(GRADE, grade.equals(Grade.MET.label()) ? 1.0 : 0.0);
            }
            if (row[run.index("status")].equals(CellStatus.VALID.label())) {
                METRICS.forEach(it -> own.put(it.label(), RunTable.figure(row[run.index(it.label())])));
            }
            own.values().removeIf(measurement -> measurement.isNaN());
            boolean hasFaults = Axes.hasFaults(parameters);
            String seed =
                    row[run.index("seed")].isEmpty() ? runs + "/" + row[run.index("cell")] : row[run.index("seed")];
            double ops = RunTable.figure(row[run.index(Metric.OPS.label())]);
            own.forEach((metric, measurement) -> measurements
                    .computeIfAbsent(new Series(test, cell, hasFaults, metric), key -> new ArrayList<>())
                    .add(new Sample.Observation(seed, measurement, Double.isNaN(ops) ? null : ops)));
        }
        measurements.forEach((key, all) -> {
            Point point = new Point(
                    runs,
                    Estimate.mean(all.stream().map(Sample.Observation::value).toList()),
                    all);
            series.computeIfAbsent(key, any -> new ArrayList<>()).add(0, point);
        });
        runs++;
    }

    /** The steps at each run, the largest first. Runs are counted from the newest. */
    public Map<Integer, List<Shown>> find() {
        ChangeRule rule = ChangeRule.USUAL.among(series.size());
        List<Shown> all = new ArrayList<>();
        series.forEach((key, points) -> {
            double[] measurements = points.stream().mapToDouble(Point::figure).toArray();
            List<Steps.Step> steps = Steps.in(measurements);
            for (int i = 0; i < steps.size(); i++) {
                Steps.Step step = steps.get(i);
                int from = i == 0 ? 0 : steps.get(i - 1).at();
                int to =
                        i + 1 == steps.size() ? points.size() : steps.get(i + 1).at();
                if (key.metric().equals(GRADE)) {
                    all.add(ofGrade(key, points.get(step.at()).run(), step));
                } else {
                    ofMetric(key, points.subList(from, step.at()), points.subList(step.at(), to), rule)
                            .ifPresent(all::add);
                }
            }
        });
        all.sort(comparing(Shown::size).reversed());
        Map<Integer, List<Shown>> byRun = CellGroup.by(all, Shown::run);
        byRun.forEach((run, steps) -> {
            int more = steps.size() - SHOWN;
            if (more > 1) {
                steps.subList(SHOWN, steps.size()).clear();
                steps.add(new Shown(run, "and " + more + " more steps", false, 0));
            }
        });
        return byRun;
    }

    /** A verdict is a fact, which needs no interval, and it matters more than any metric. */
    private static Shown ofGrade(Series key, int run, Steps.Step step) {
        String change = " passes " + Rounding.percent(step.before()) + " → " + Numbers.percent(step.after());
        if (Math.abs(step.after() - step.before()) == 1) {
            change = step.after() == 0 ? " fails since here" : " passes since here";
        }
        boolean isWorse = step.after() < step.before();
        return new Shown(run, (isWorse ? "worse: " : "better: ") + key.cell() + change, isWorse, 2);
    }

    /** Empty if the step is too small to matter. */
    private static Optional<Shown> ofMetric(Series key, List<Point> before, List<Point> after, ChangeRule rule) {
        Metric metric = Metric.of(key.metric()).orElseThrow();
        Contrast periods = Contrast.of(joined(key, before), joined(key, after)).orElseThrow();
        MetricChange change = rule.judge(metric, List.of(periods));
        if (!change.exceedsThreshold()) {
            return Optional.empty();
        }
        boolean isWorse = change.outcome() == Outcome.WORSE;
        String text = "%s: %s, %s %s → %s"
                .formatted(
                        !change.isClear() ? "undecided" : isWorse ? "worse" : "better",
                        key.cell(),
                        metric.words(),
                        Numbers.figure(metric, change.before()),
                        Numbers.withUnit(metric, change.after()));
        // Undecided steps come after the clear ones.
        return Optional.of(new Shown(after.get(0).run(), text, isWorse, change.size() - (change.isClear() ? 0 : 1)));
    }

    private static Sample joined(Series key, List<Point> points) {
        return Sample.of(
                points.stream().flatMap(point -> point.tests().stream()).toList(), key.hasFaults());
    }
}
