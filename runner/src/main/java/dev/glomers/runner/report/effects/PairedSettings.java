package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Contrast;
import dev.glomers.runner.support.statistics.Estimate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The measurements of one metric at two values of a condition, in pairs that agree in all other conditions. A setting
 * that lacks one of the two values is left out, so that excluded and failed cells can't pass for an effect.
 * Calculations use logarithms, because both effects and noise tend to grow with the measurement. Metrics that are usually 0 are the exception: the geometric mean of one long outage and two tests without any is next to nothing.
 *
 * @param offset is added to each measurement, because 0 has no logarithm
 */
record PairedSettings(Metric metric, double offset, List<Pair> pairs) {
    /** Removes the rounding errors of logarithms, so that a constant measurement keeps its value. */
    private static final MathContext PRECISION = new MathContext(10);

    /** The repetitions of one setting, at each of the two values. */
    record Pair(List<CellRecord> before, List<CellRecord> after) {}

    private record Weighted(double weight, List<CellRecord> repetitions) {}

    /**
     * The arguments are the cells at each value, by their setting of the other conditions. All of the cells have the
     * metric.
     */
    static PairedSettings of(
            Metric metric, Map<List<String>, List<CellRecord>> before, Map<List<String>, List<CellRecord>> after) {
        List<Pair> pairs = new ArrayList<>();
        before.forEach((setting, cells) -> {
            List<CellRecord> counterparts = after.get(setting);
            if (counterparts != null) {
                pairs.add(new Pair(cells, counterparts));
            }
        });
        boolean hasZero = pairs.stream()
                .flatMap(pair -> List.of(pair.before(), pair.after()).stream())
                .anyMatch(cells -> new CellGroup(cells).figures(metric).contains(0.0));
        return new PairedSettings(metric, hasZero || metric.isUsuallyZero() ? resolution(metric) : 0, pairs);
    }

    /** About the smallest measurement above 0 that the metric has in practice. */
    private static double resolution(Metric metric) {
        return switch (metric.unit()) {
            case COUNT -> 1;
            case MILLIS -> metric.isUsuallyZero() ? 1000 : 1;
            case FRACTION, RATIO -> 0.01;
        };
    }

    /** If so, the luck of a single seed can make a large change in any direction. */
    boolean hasFaultsOnBothSides() {
        Pair first = pairs.get(0);
        return Repeats.hasFaults(first.before().get(0).parameters())
                && Repeats.hasFaults(first.after().get(0).parameters());
    }

    private PairedSettings with(List<Pair> some) {
        return new PairedSettings(metric, offset, some);
    }

    List<Change> changeOfEachPair() {
        return pairs.stream().map(pair -> with(List.of(pair)).change()).toList();
    }

    Change change() {
        return new Change(
                level(Pair::before),
                level(Pair::after),
                pairs.size(),
                offset,
                estimate(terms()),
                metric.isUsuallyZero());
    }

    private double level(Function<Pair, List<CellRecord>> side) {
        double mean = Estimate.mean(pairs.stream()
                .map(pair -> Estimate.mean(scaled(side.apply(pair))))
                .toList());
        if (metric.isUsuallyZero()) {
            return mean;
        }
        double rounded =
                BigDecimal.valueOf(StrictMath.exp(mean)).round(PRECISION).doubleValue();
        return Math.max(0, rounded - offset);
    }

    private List<Double> scaled(List<CellRecord> cells) {
        return cells.stream().map(this::scaled).toList();
    }

    private double scaled(CellRecord cell) {
        double measurement = Objects.requireNonNull(cell.metric(metric));
        return metric.isUsuallyZero() ? measurement : StrictMath.log(measurement + offset);
    }

    private List<Weighted> terms() {
        List<Weighted> terms = new ArrayList<>();
        for (Pair pair : pairs) {
            terms.add(new Weighted(-1.0 / pairs.size(), pair.before()));
            terms.add(new Weighted(1.0 / pairs.size(), pair.after()));
        }
        return terms;
    }

    private Optional<Estimate> estimate(List<Weighted> terms) {
        if (shareSeeds(terms)) {
            return estimateBySeed(terms);
        }
        // Random faults are the largest source of noise, so each nemesis has its own variance.
        return Contrast.of(terms.stream()
                .map(term -> new Contrast.Term(
                        term.weight(),
                        Condition.valueOf(term.repetitions().get(0), TestOption.NEMESIS),
                        scaled(term.repetitions())))
                .toList());
    }

    /** Whether the seed tells the repeats of each setting apart, and occurs in several settings. */
    private static boolean shareSeeds(List<Weighted> terms) {
        List<CellRecord> all =
                terms.stream().flatMap(term -> term.repetitions().stream()).toList();
        return seedCount(all) < all.size()
                && terms.stream()
                        .allMatch(term -> seedCount(term.repetitions())
                                == term.repetitions().size());
    }

    private static long seedCount(List<CellRecord> cells) {
        return cells.stream()
                .map(CellRecord::seed)
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    /** Cells with the same seed have the same faults, so they are not independent. */
    private Optional<Estimate> estimateBySeed(List<Weighted> terms) {
        List<Contrast.BlockedTerm> blocked = new ArrayList<>();
        for (Weighted term : terms) {
            SortedMap<String, Double> bySeed = new TreeMap<>();
            term.repetitions().forEach(cell -> bySeed.put(String.valueOf(cell.seed()), scaled(cell)));
            blocked.add(new Contrast.BlockedTerm(term.weight(), bySeed));
        }
        return Contrast.ofBlocks(blocked);
    }
}
