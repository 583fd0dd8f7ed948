package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparingDouble;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Condition;
import dev.glomers.runner.report.effects.Effect;
import dev.glomers.runner.report.effects.Effect.SettingPair;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Variant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Chooses the clear effects on one metric of a case that are worth a sentence, and a setting as the example of each. */
final class FindingSearch {
    static final Comparator<Finding> LARGEST_FIRST = comparingDouble(finding -> -factor(finding.example()));

    /** A smaller change is not worth one of the few sentences. */
    private static final double MIN_FACTOR = 1.2;

    private final Metric metric;
    private final List<Variant> variants;
    private final List<Parameter> programs;
    private final boolean hasSettingWithoutFaults;

    private record Example(SettingPair pair, MetricChange change) {}

    /** @param programs the parameters that tell the programs of the case apart */
    FindingSearch(Metric metric, List<CellRecord> cells, List<Parameter> programs) {
        this.metric = metric;
        this.variants = Variant.of(cells);
        this.programs = programs;
        this.hasSettingWithoutFaults =
                !cells.stream().map(CellRecord::parameters).allMatch(Condition::hasFaults);
    }

    /** At most one finding for each condition, the largest first. */
    List<Finding> findings() {
        Map<TestOption, Finding> largest = new LinkedHashMap<>();
        for (Variant variant : variants) {
            for (Condition condition : variant.conditions()) {
                FindingWords words = new FindingWords(programs, condition, variant.conditionsBesides(condition));
                Effect.of(variant, condition, metric).stream()
                        .filter(effect -> effect.change().isClear())
                        .flatMap(effect -> finding(effect, words).stream())
                        .forEach(it -> largest.merge(condition.option(), it, BinaryOperator.minBy(LARGEST_FIRST)));
            }
        }
        return largest.values().stream().sorted(LARGEST_FIRST).toList();
    }

    /**
     * Speaks of all settings if the effect is clear in each, and otherwise only of one. The example is the one in the
     * middle, since chance has helped the largest.
     */
    private Optional<Finding> finding(Effect effect, FindingWords words) {
        List<Example> clear = effect.pairs().stream()
                .filter(pair -> !pair.hasFailure()
                        && !isCausedByTheTest(
                                words.changed().option(), pair.after().get(0)))
                .flatMap(pair -> pair.samples(metric).stream()
                        .map(it -> new Example(pair, ChangeRule.USUAL.judge(metric, List.of(it)))))
                .filter(it -> it.change().outcome() == effect.change().outcome() && isWorthSaying(it))
                .sorted(comparingDouble(it -> factor(it.change())))
                .toList();
        if (clear.isEmpty()) {
            return Optional.empty();
        }
        Example example = clear.get(clear.size() / 2);
        List<SettingPair> claimed = clear.size() == effect.pairs().size() ? effect.pairs() : List.of(example.pair());
        String text =
                words.sentence(effect, example.change(), example.pair().after().get(0), claimed.size());
        return Optional.of(new Finding(text, example.change(), claimed));
    }

    private boolean isWorthSaying(Example example) {
        List<CellRecord> higher = example.change().isRise()
                ? example.pair().after()
                : example.pair().before();
        return factor(example.change()) >= MIN_FACTOR
                && higher.stream().anyMatch(cell -> CaseMetrics.isTelling(metric, cell));
    }

    /** The higher mean as a multiple of the lower. Next to nothing counts as a small value, so a rise from 0 has one. */
    private static double factor(MetricChange change) {
        double smallMs = change.metric().isUsuallyZero() ? 500 : 20;
        double small = change.metric().unit() == Metric.Unit.MILLIS ? smallMs : 0.1;
        double ratio = Math.max(change.after(), small) / Math.max(change.before(), small);
        return Math.max(ratio, 1 / ratio);
    }

    /** Whether the option changes the metric through the requests or the faults, whatever the system does. */
    private boolean isCausedByTheTest(TestOption option, CellRecord cell) {
        boolean isThroughput = metric == Metric.THROUGHPUT;
        // The reads of the clients sample these times.
        boolean isSampled = metric == Metric.STABLE_P50 || metric == Metric.STABLE_MAX || metric == Metric.REALTIME_LAG;
        // Faults change messages least, so those count if the matrix has no better settings to show them.
        boolean followsFaults =
                Condition.hasFaults(cell.parameters()) && (metric != Metric.MSGS_PER_OP || hasSettingWithoutFaults);
        return switch (option) {
            case RATE, CONCURRENCY -> isThroughput || isSampled;
            case TIME_LIMIT, NEMESIS_INTERVAL, NEMESIS_WARMUP -> followsFaults;
            // The same shape is another fault in another cluster: a ring leaves five nodes a majority, but not three.
            case NODE_COUNT ->
                followsFaults
                        || isThroughput
                                && Condition.valueOf(cell, TestOption.CONCURRENCY)
                                        .endsWith("n");
            default -> false;
        };
    }
}
