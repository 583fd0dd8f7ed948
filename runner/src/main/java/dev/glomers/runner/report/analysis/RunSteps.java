package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.report.effects.Difference;
import dev.glomers.runner.report.effects.Repeats;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Spread;
import dev.glomers.runner.support.statistics.Steps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the runs since which a cell passes, fails, or has other metrics, among the newest runs of an experiment. A
 * metric counts as worse or better only if the tests before and after the step show that as in a comparison: runs with
 * the same seeds have no noise, so any change of a node would otherwise look like a certain step.
 */
public final class RunSteps {
    /** How many runs it looks at. */
    public static final int MAX_RUNS = 50;

    private static final int SHOWN = 3;
    /** Extremes such as the longest latency change with every detail of a node. */
    private static final List<Metric> METRICS =
            List.of(Metric.MSGS_PER_OP, Metric.STABLE_P50, Metric.OP_P95, Metric.OK_FRACTION);

    /** With those that tell a plain change of these metrics from chance. */
    private static final List<Metric> EVIDENCE = Stream.concat(
                    METRICS.stream(), Stream.of(Metric.OPS, Metric.OP_P50, Metric.STABLE_P95))
            .toList();

    private static final String GRADE = "grade";

    /** The metrics of the oldest run come first. */
    private final Map<Series, List<Point>> series = new LinkedHashMap<>();

    private int runs;

    /** What is comparable from run to run: the same engine, parameters and metric, or {@code grade}, the pass rate. */
    private record Series(String test, String cell, String metric) {}

    /** @param run counted from the newest */
    private record Point(int run, double figure, Repeats repeats) {}

    /** {@code worse: 3d msgs-per-op 0.9 → 1.4}, with the size of the step relative to the larger level. */
    public record Shown(int run, String text, boolean isWorse, double size) {}

    /** Adds the next older run. */
    public void add(RunTable run) {
        if (runs == MAX_RUNS) {
            return;
        }
        Map<Series, List<Double>> measurements = new LinkedHashMap<>();
        Map<String, Repeats> repeats = new LinkedHashMap<>();
        SortedMap<String, Integer> places = run.parameters();
        for (String[] row : run.rows()) {
            SortedMap<String, String> parameters = new TreeMap<>();
            places.forEach((name, place) -> parameters.put(name, row[place]));
            parameters.values().removeIf(String::isEmpty);
            String cell = CellGroup.idWithoutRepetition(row[run.place("cell")], parameters);
            parameters.keySet().removeAll(CellGroup.REPETITION);
            String test = run.summary().engine() + parameters;
            Map<String, Double> own = new LinkedHashMap<>();
            String grade = row[run.place(GRADE)];
            if (grade.equals(Grade.MET.label()) || grade.equals(Grade.MISSED.label())) {
                own.put(GRADE, grade.equals(Grade.MET.label()) ? 1.0 : 0.0);
            }
            if (row[run.place("status")].equals(CellStatus.VALID.label())) {
                METRICS.forEach(it -> own.put(it.label(), RunTable.figure(row[run.place(it.label())])));
            }
            own.values().removeIf(measurement -> measurement.isNaN());
            boolean hasFaults = Repeats.hasFaults(parameters);
            repeats.computeIfAbsent(test + cell, key -> new Repeats(new ArrayList<>(), hasFaults, true))
                    .all()
                    .add(repeat(run, row));
            own.forEach((metric, measurement) -> measurements
                    .computeIfAbsent(new Series(test, cell, metric), key -> new ArrayList<>())
                    .add(measurement));
        }
        measurements.forEach((key, all) -> {
            double mean = all.stream().mapToDouble(it -> it).average().orElseThrow();
            double level = key.metric().equals(GRADE)
                    ? mean
                    : Spread.of(all).orElseThrow().median();
            Point point = new Point(runs, level, Objects.requireNonNull(repeats.get(key.test() + key.cell())));
            series.computeIfAbsent(key, any -> new ArrayList<>()).add(0, point);
        });
        runs++;
    }

    private static Repeats.Repeat repeat(RunTable run, String[] row) {
        Map<String, Double> metrics = new LinkedHashMap<>();
        if (row[run.place("status")].equals(CellStatus.VALID.label())) {
            EVIDENCE.forEach(it -> metrics.put(it.label(), RunTable.figure(row[run.place(it.label())])));
        }
        metrics.values().removeIf(measurement -> measurement.isNaN());
        return new Repeats.Repeat(row[run.place("seed")], metrics);
    }

    private static Repeats joined(List<Point> points) {
        List<Repeats.Repeat> all =
                points.stream().flatMap(point -> point.repeats().all().stream()).toList();
        return new Repeats(all, points.get(0).repeats().hasFaults(), true);
    }

    /** Whether the tests of two periods differ by more than chance. A verdict is a fact, which needs no such evidence. */
    private boolean isShown(Series key, List<Point> before, List<Point> after) {
        return Metric.of(key.metric())
                .flatMap(metric -> Difference.of(joined(before), joined(after), metric))
                .map(difference -> difference.isBeyondChance(series.size()))
                .orElse(true);
    }

    /** The steps at each run, the largest first. Runs are counted from the newest. */
    public Map<Integer, List<Shown>> find() {
        List<Shown> all = new ArrayList<>();
        series.forEach((key, points) -> {
            double[] measurements = points.stream().mapToDouble(Point::figure).toArray();
            List<Steps.Step> steps = Steps.in(measurements);
            for (int i = 0; i < steps.size(); i++) {
                Steps.Step step = steps.get(i);
                int from = i == 0 ? 0 : steps.get(i - 1).at();
                int to =
                        i + 1 == steps.size() ? points.size() : steps.get(i + 1).at();
                boolean isShown = isShown(key, points.subList(from, step.at()), points.subList(step.at(), to));
                all.add(shown(key, points.get(step.at()).run(), step.before(), step.after(), isShown));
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

    private static Shown shown(Series series, int run, double before, double after, boolean isShown) {
        boolean isGrade = series.metric().equals(GRADE);
        Metric metric =
                isGrade ? Metric.OK_FRACTION : Metric.of(series.metric()).orElseThrow();
        String change = isGrade
                ? " passes " + Rounding.percent(before) + " → " + Numbers.percent(after)
                : ", " + metric.words() + " " + Numbers.figure(metric, before) + " → "
                        + Numbers.withUnit(metric, after);
        if (isGrade && Math.abs(after - before) == 1) {
            change = after == 0 ? " fails since here" : " passes since here";
        }
        boolean isWorse = after > before == metric.lessIsBetter();
        // A verdict matters more than any metric.
        double size = isGrade ? 2 : Math.abs(after - before) / Math.max(Math.abs(before), Math.abs(after));
        if (!isShown) {
            // Below the steps that are shown, which have at least the size 0.1.
            return new Shown(run, "undecided: " + series.cell() + change, false, size / 10);
        }
        return new Shown(run, (isWorse ? "worse: " : "better: ") + series.cell() + change, isWorse, size);
    }
}
