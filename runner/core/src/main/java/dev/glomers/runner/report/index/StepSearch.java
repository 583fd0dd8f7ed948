package dev.glomers.runner.report.index;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Steps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the steps of the metrics in a history. {@link Steps} and neighbouring runs only show where a level may move.
 * {@link ChangeRule} then judges the tests before and after that place.
 */
public record StepSearch(History history) {
    private record Point(int run, Sample sample) {}

    /** @param isLikely whether the step is worth a mention even if the seeds are too few to make it clear */
    private record Candidate(
            String configuration, int previous, int run, Metric metric, Contrast sides, boolean isLikely) {}

    public List<RunStep> find(List<Metric> metrics) {
        List<RunStep> steps = new ArrayList<>();
        List<Candidate> candidates = new ArrayList<>();
        long places = 0;
        for (String configuration : history.configurations()) {
            int[] observing = history.observing(configuration).toArray();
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
            if (change.isClear() || change.isOpen() && each.isLikely()) {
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
                        history.changedOptions(each.configuration(), each.previous(), each.run())));
            }
        }
        return steps;
    }

    private List<CellRecord> repeats(int run, String configuration) {
        return history.runs().get(run).repeats(configuration);
    }

    private List<Candidate> candidates(String configuration, Metric metric, List<Point> points) {
        NavigableSet<Integer> levels = new TreeSet<>(List.of(0, points.size()));
        levels.addAll(Steps.in(
                points.stream().mapToDouble(point -> point.sample().mean()).toArray()));
        List<Candidate> candidates = new ArrayList<>();
        for (int at = 1; at < points.size(); at++) {
            Point previous = points.get(at - 1);
            Point point = points.get(at);
            Contrast sides = Contrast.of(previous.sample(), point.sample()).orElseThrow();
            // In virtual time, the same seeds give other results only if the program or its options have changed.
            boolean isLikely = isVirtual()
                    && areApart(sides)
                    && !Collections.disjoint(
                            previous.sample().bySeed().keySet(),
                            point.sample().bySeed().keySet());
            if (levels.contains(at) && !isLikely) {
                List<Point> before = points.subList(levels.headSet(at).last(), at);
                List<Point> after = points.subList(at, levels.tailSet(at + 1).first());
                sides = Contrast.of(joined(before), joined(after)).orElseThrow();
                isLikely = before.size() >= ChangeRule.FEWEST_REPEATS && areApart(sides);
            }
            if (levels.contains(at) || areApart(sides)) {
                candidates.add(new Candidate(configuration, previous.run(), point.run(), metric, sides, isLikely));
            }
        }
        return candidates;
    }

    private boolean isVirtual() {
        return RunClock.of(history.runs().get(0).run().manifest()) == RunClock.VIRTUAL;
    }

    /** Whether no test of one side lies among those of the other. */
    private static boolean areApart(Contrast sides) {
        return sides.after().min() > sides.before().max()
                || sides.after().max() < sides.before().min();
    }

    /** In virtual time, a seed is one observation however often it ran. On the real clock, each test is one. */
    private Sample joined(List<Point> points) {
        if (isVirtual()) {
            return Sample.joined(points.stream().map(Point::sample).toList());
        }
        SortedMap<String, Double> tests = new TreeMap<>();
        for (Point point : points) {
            point.sample().bySeed().forEach((seed, value) -> tests.put(point.run() + " " + seed, value));
        }
        return new Sample(tests);
    }
}
