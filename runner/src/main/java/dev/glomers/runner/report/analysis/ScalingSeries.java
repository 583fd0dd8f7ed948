package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cells of a case in which only one number varies, in its order. A group of repeats is one step, with medians. */
public record ScalingSeries(String name, Parameter over, List<CellGroup> steps) {
    private static final int MIN_VALUES = 3;
    /** The pauses of clients are random, so slightly fewer ops than the rate are normal. */
    private static final double MIN_OPS_MADE = 0.8;

    private static final double SLOW = 3;

    /** The first value with which the case no longer works well, with a word for charts. */
    public record BreakingPoint(CellGroup step, String word, String cause) {}

    public static List<ScalingSeries> of(Variation variation) {
        List<ScalingSeries> all = new ArrayList<>();
        CellGroup.by(variation.cells(), CellRecord::name).forEach((name, cells) -> {
            List<Parameter> varying = variation.varying().stream()
                    .map(parameter -> Parameter.over(cells, parameter.name()))
                    .filter(parameter -> parameter.varies() && !parameter.repeats())
                    .toList();
            List<CellRecord> started =
                    cells.stream().filter(it -> it.status().isStarted()).toList();
            if (!name.isEmpty()
                    && !started.isEmpty()
                    && varying.size() == 1
                    && varying.get(0).numeric()
                    && varying.get(0).values().size() >= MIN_VALUES) {
                Parameter over = varying.get(0);
                List<CellGroup> steps = new ArrayList<>(CellGroup.of(started));
                steps.sort(comparing(step -> new BigDecimal(over.of(step.first()))));
                all.add(new ScalingSeries(name, over, steps));
            }
        });
        return all;
    }

    /** The name of the number that varies. */
    public String parameter() {
        return over.name();
    }

    /** The last value that works; a dash if there is none. */
    public String worksUpTo() {
        return steps.stream()
                .takeWhile(step -> limitOf(step).isEmpty())
                .reduce((one, next) -> next)
                .map(step -> over.of(step.first()))
                .orElse(Numbers.NOTHING);
    }

    /** The next value; a dash if all values work. */
    public String limitAt() {
        return limit().map(it -> over.of(it.step().first())).orElse(Numbers.NOTHING);
    }

    public String why() {
        return limit().map(BreakingPoint::cause).orElseGet(() -> "No limit reached" + costs() + ".");
    }

    /** The first cell beyond the limit, or else one with the last value. */
    public CellRecord cell() {
        return limit().map(BreakingPoint::step).orElse(last()).first();
    }

    private CellGroup last() {
        return steps.get(steps.size() - 1);
    }

    private String costs() {
        Metric messages = Metric.MSGS_PER_OP;
        Optional<Double> first = steps.get(0).median(messages);
        Optional<Double> last = last().median(messages);
        return first.isEmpty() || last.isEmpty()
                ? ""
                : ": msgs-per-op goes from %s to %s"
                        .formatted(Numbers.figure(messages, first.get()), Numbers.figure(messages, last.get()));
    }

    public Optional<BreakingPoint> limit() {
        return steps.stream().flatMap(step -> limitOf(step).stream()).findFirst();
    }

    private Optional<BreakingPoint> limitOf(CellGroup step) {
        for (CellRecord cell : step.cells()) {
            if (cell.status() != CellStatus.VALID) {
                String cause = Sentences.firstSentence(cell.explanation());
                return Optional.of(new BreakingPoint(step, cell.status().label(), cause));
            }
        }
        // Measurements that the cells don't have are NaN, which is no limit.
        double latency = median(step, Metric.OP_P50);
        double first = median(steps.get(0), Metric.OP_P50);
        double rate = number(step, "rate");
        double made = median(step, Metric.OPS) / number(step, "time-limit");
        // A client waits for each response, so slow responses reduce the number of ops. If the number of clients
        // varies, the first steps have too few clients for the rate. That is not a limit.
        if (made < MIN_OPS_MADE * rate && latency >= 0 && !parameter().equals("concurrency")) {
            String cause = "Replies take %s, so all clients wait: %s ops a second instead of %s."
                    .formatted(millis(latency), UnitFormat.count(Math.round(made)), UnitFormat.count(Math.round(rate)));
            return Optional.of(new BreakingPoint(step, "clients wait", cause));
        }
        // With a higher network latency, each response takes longer. That is not a limit.
        if (latency >= SLOW * first && !parameter().equals("latency")) {
            String start = over.describe(over.of(steps.get(0).first()));
            String cause = "Replies take %s, compared with %s at %s.".formatted(millis(latency), millis(first), start);
            return Optional.of(new BreakingPoint(step, "slow", cause));
        }
        return Optional.empty();
    }

    private static double median(CellGroup step, Metric metric) {
        return step.median(metric).orElse(Double.NaN);
    }

    private static double number(CellGroup step, String name) {
        Parameter parameter = Parameter.over(step.cells(), name);
        return parameter.numeric() ? Double.parseDouble(parameter.of(step.first())) : Double.NaN;
    }

    private static String millis(double latency) {
        return Numbers.withUnit(Metric.OP_P50, latency);
    }
}
