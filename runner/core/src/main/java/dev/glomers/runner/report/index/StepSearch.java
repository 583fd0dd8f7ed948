package dev.glomers.runner.report.index;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.PassRate;
import dev.glomers.runner.support.statistics.Steps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the steps in a history. {@link Steps} and neighbouring runs only show where a level moves. The tests before and after
 * are then judged as {@code compare} does, since runs with the same seeds have no noise, so any change would otherwise look certain.
 */
public record StepSearch(History history) {
    /** Smaller changes from one run to the next are left to {@link Steps}, which needs several runs on each side. */
    private static final double SMALLEST_JUMP = 0.1;

    private record Point(int run, Sample sample) {}

    /** @param isLevel whether the step is worth a mention even if the seeds are too few to make it clear */
    private record Candidate(
            String configuration, int previous, int run, Metric metric, Contrast sides, boolean isLevel) {}

    public List<RunStep> find(List<Metric> metrics) {
        List<RunStep> steps = new ArrayList<>();
        List<Candidate> candidates = new ArrayList<>();
        long places = 0;
        for (String configuration : history.configurations()) {
            int[] observing = history.observing(configuration).toArray();
            steps.addAll(ofPassRate(configuration, observing));
            for (Metric metric : metrics) {
                List<Point> points = IntStream.of(observing)
                        .mapToObj(run -> new Point(run, Alternative.sample(repeats(run, configuration), metric)))
                        .filter(point -> point.sample().size() > 0)
                        .toList();
                places += IntStream.range(1, points.size())
                        .filter(at -> !points.get(at)
                                .sample()
                                .equals(points.get(at - 1).sample()))
                        .count();
                candidates.addAll(candidates(configuration, metric, points));
            }
        }
        ChangeRule rule = ChangeRule.USUAL.among(places);
        for (Candidate each : candidates) {
            MetricChange change = rule.judge(each.metric(), List.of(each.sides()));
            if (change.isClear() || change.isOpen() && each.isLevel()) {
                Metric metric = change.metric();
                String words = ", %s %s → %s%s"
                        .formatted(
                                metric.words(),
                                Numbers.figure(metric, change.before(), List.of(0.0)),
                                Numbers.mean(metric, change.after()),
                                change.hasRatio() ? " (" + change.ratioText() + ")" : "");
                steps.add(new RunStep(
                        each.run(),
                        each.configuration(),
                        Optional.of(change),
                        change.isRise() == metric.lessIsBetter(),
                        words,
                        options(each.configuration(), each.previous(), each.run())));
            }
        }
        return steps;
    }

    private List<CellRecord> repeats(int run, String configuration) {
        return history.runs().get(run).repeats(configuration);
    }

    private List<Candidate> candidates(String configuration, Metric metric, List<Point> points) {
        NavigableSet<Integer> levels = new TreeSet<>(List.of(0, points.size()));
        Steps.in(points.stream().mapToDouble(point -> point.sample().mean()).toArray())
                .forEach(step -> levels.add(step.at()));
        List<Candidate> candidates = new ArrayList<>();
        for (int at = 1; at < points.size(); at++) {
            Point previous = points.get(at - 1);
            Point point = points.get(at);
            boolean isJump = isJump(previous.sample(), point.sample());
            // In virtual time, the same seeds give other results only if the program or its options have changed.
            boolean isExact = isJump
                    && RunClock.of(history.runs().get(0).run().manifest()) == RunClock.VIRTUAL
                    && !Collections.disjoint(
                            previous.sample().bySeed().keySet(),
                            point.sample().bySeed().keySet());
            if (levels.contains(at) && !isExact) {
                Sample before = joined(points.subList(levels.headSet(at).last(), at));
                Sample after = joined(points.subList(at, levels.tailSet(at + 1).first()));
                candidates.add(new Candidate(
                        configuration,
                        previous.run(),
                        point.run(),
                        metric,
                        Contrast.of(before, after).orElseThrow(),
                        true));
            } else if (isJump) {
                candidates.add(new Candidate(
                        configuration,
                        previous.run(),
                        point.run(),
                        metric,
                        Contrast.of(previous.sample(), point.sample()).orElseThrow(),
                        isExact));
            }
        }
        return candidates;
    }

    /** Whether the means differ enough, and no test of one run lies among those of the other. */
    private static boolean isJump(Sample before, Sample after) {
        return Math.abs(after.mean() - before.mean()) > SMALLEST_JUMP * Math.abs(before.mean())
                && (after.min() > before.max() || after.max() < before.min());
    }

    private static Sample joined(List<Point> points) {
        return Sample.joined(points.stream().map(Point::sample).toList());
    }

    /** A verdict is a fact, which needs no interval. */
    private List<RunStep> ofPassRate(String configuration, int[] observing) {
        IntFunction<PassRate> rate = run -> new CellGroup(repeats(run, configuration)).passRate();
        int[] runs = IntStream.of(observing)
                .filter(run -> !rate.apply(run).isEmpty())
                .toArray();
        double[] rates = IntStream.of(runs)
                .mapToObj(rate)
                .mapToDouble(it -> (double) it.passes() / it.total())
                .toArray();
        SortedMap<Integer, Steps.Step> steps = new TreeMap<>();
        Steps.in(rates).forEach(step -> steps.put(step.at(), step));
        for (int at = 1; at < rates.length; at++) {
            if (Math.abs(rates[at] - rates[at - 1]) == 1 && rate.apply(runs[at]).total() >= ChangeRule.FEWEST_REPEATS) {
                steps.put(at, new Steps.Step(at, rates[at - 1], rates[at]));
            }
        }
        return steps.values().stream()
                .map(step -> new RunStep(
                        runs[step.at()],
                        configuration,
                        Optional.empty(),
                        step.after() < step.before(),
                        words(step),
                        options(configuration, runs[step.at() - 1], runs[step.at()])))
                .toList();
    }

    private static String words(Steps.Step passRate) {
        if (Math.abs(passRate.after() - passRate.before()) == 1) {
            return passRate.after() == 0 ? " fails since here" : " passes since here";
        }
        return " passes " + Rounding.percent(passRate.before()) + " → " + Numbers.percent(passRate.after());
    }

    private List<String> options(String configuration, int previous, int run) {
        CellRecord before = repeats(previous, configuration).get(0);
        CellRecord after = repeats(run, configuration).get(0);
        return Stream.of(before, after)
                .flatMap(cell -> cell.parameters().keySet().stream())
                .distinct()
                .filter(name -> !CellGroup.REPETITION.contains(name) && Axes.varies(List.of(before, after), name))
                .map(name -> name + " " + Axes.value(before, name) + " → " + Axes.value(after, name))
                .toList();
    }
}
