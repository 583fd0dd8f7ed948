package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cells of a case in which only one number varies, in its order. A group of repeats is one step, with means. */
public record ScalingSeries(String name, String parameter, List<CellGroup> steps) {
    private static final int MIN_VALUES = 3;
    /** The pauses of clients are random, so slightly fewer ops than the rate are normal. */
    private static final double MIN_OPS_MADE = 0.8;

    /** The first value with which the case fails, misses an expectation, or falls behind the rate. */
    public record BreakingPoint(CellGroup step, String cause) {}

    /** Those that reach a limit come first. */
    public static List<ScalingSeries> of(Variation variation) {
        List<ScalingSeries> all = new ArrayList<>();
        CellGroup.by(variation.cells(), CellRecord::name).forEach((name, cells) -> {
            List<String> axes = Axes.of(cells);
            List<String> values = axes.size() == 1 ? Axes.values(cells, axes.get(0)) : List.of();
            List<CellRecord> started =
                    cells.stream().filter(it -> it.status().isStarted()).toList();
            if (!name.isEmpty() && !started.isEmpty() && values.size() >= MIN_VALUES && Axes.areNumbers(values)) {
                all.add(new ScalingSeries(name, axes.get(0), CellGroup.of(Axes.sorted(started, axes))));
            }
        });
        all.sort(comparing(series -> series.limit().isEmpty()));
        return all;
    }

    /** The last value that works; a dash if there is none. */
    public String worksUpTo() {
        return steps.stream()
                .takeWhile(step -> limitOf(step).isEmpty())
                .reduce((one, next) -> next)
                .map(step -> Axes.value(step.first(), parameter))
                .orElse(Numbers.NOTHING);
    }

    /** The next value; a dash if all values work. */
    public String limitAt() {
        return limit().map(it -> Axes.value(it.step().first(), parameter)).orElse(Numbers.NOTHING);
    }

    public String why() {
        return limit().map(BreakingPoint::cause).orElse("No limit reached.");
    }

    /** The first cell beyond the limit, or else one with the last value. */
    public CellRecord cell() {
        return limit().map(BreakingPoint::step)
                .orElse(steps.get(steps.size() - 1))
                .first();
    }

    public Optional<BreakingPoint> limit() {
        return steps.stream().flatMap(step -> limitOf(step).stream()).findFirst();
    }

    private Optional<BreakingPoint> limitOf(CellGroup step) {
        for (CellRecord cell : step.cells()) {
            if (cell.status() != CellStatus.VALID) {
                String cause = Sentences.firstSentence(cell.explanation());
                return Optional.of(new BreakingPoint(step, cause));
            }
            if (cell.grade() == Grade.MISSED) {
                String missed = cell.expectations().stream()
                        .filter(it -> !it.met())
                        .map(it -> it.metric() + " " + it.expected())
                        .collect(joining(", "));
                return Optional.of(new BreakingPoint(step, "A test missed its expectations: " + missed + "."));
            }
        }
        // Measurements that the cells don't have are NaN, which is no limit.
        double latency = mean(step, Metric.OP_P50);

        double rate = number(step, "rate");
        double made = mean(step, Metric.OPS) / number(step, "time-limit");
        // A client waits for each response, so slow responses reduce the number of ops. If the number of clients
        // varies, the first steps have too few clients for the rate. That is not a limit.
        if (made < MIN_OPS_MADE * rate && latency >= 0 && !parameter().equals("concurrency")) {
            String cause = "Replies take %s, so all clients wait: %s ops a second instead of %s."
                    .formatted(millis(latency), UnitFormat.count(Math.round(made)), UnitFormat.count(Math.round(rate)));
            return Optional.of(new BreakingPoint(step, cause));
        }
        return Optional.empty();
    }

    private static double mean(CellGroup step, Metric metric) {
        return Sample.meanOf(step.cells(), metric).orElse(Double.NaN);
    }

    private static double number(CellGroup step, String name) {
        Parameter parameter = Parameter.over(step.cells(), name);
        return parameter.numeric() ? Double.parseDouble(parameter.of(step.first())) : Double.NaN;
    }

    private static String millis(double latency) {
        return Numbers.withUnit(Metric.OP_P50, latency);
    }
}
