package dev.glomers.runner.report.compare;

import dev.glomers.runner.support.statistics.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds the difference between two engines against the difference that another seed makes on one engine. Both are
 * medians of the sizes of {@linkplain Aggregate#step steps}, without the pairs in which both values are 0.
 *
 * @param betweenSeeds empty if neither run has repeats
 */
record Yardstick(Aggregate values, double betweenEngines, Optional<Double> betweenSeeds) {
    /** Medians of a few tests vary so much that a smaller factor means nothing. */
    private static final double FACTOR = 2;

    private static final double FACTOR_OF_SHIFT = 2.5;
    private static final int FEWEST_PAIRS = 5;
    private static final double SHARE_ON_ONE_SIDE = 0.9;

    static Yardstick of(Aggregate values) {
        List<Pair> ofSeeds = values.deltas().stream()
                .flatMap(delta -> delta.pairsOfSeeds().stream())
                .toList();
        return new Yardstick(
                values,
                typicalStep(values, values.pairs()),
                ofSeeds.isEmpty() ? Optional.empty() : Optional.of(typicalStep(values, ofSeeds)));
    }

    private static double typicalStep(Aggregate values, List<Pair> pairs) {
        List<Double> steps = pairs.stream()
                .filter(pair -> pair.before() != 0 || pair.after() != 0)
                .map(pair -> Math.abs(values.step(pair)))
                .toList();
        return Spread.of(steps).map(Spread::median).orElse(0.0);
    }

    /** Whether the engines are further apart than seeds explain, and by enough to matter. */
    private boolean isFar(Criteria criteria) {
        return betweenEngines > FACTOR * betweenSeeds.orElse(0.0)
                && criteria.matters(values.metric(), values.before(), values.differenceOf(betweenEngines));
    }

    /**
     * Whether they are that far apart under equal faults, with the same engine ahead in nearly every test, and by much
     * more than a seed moves all these settings together.
     */
    boolean isOneSided(Criteria criteria) {
        if (betweenSeeds.isEmpty()
                || !values.isGeometric()
                || values.deltas().stream().anyMatch(Delta::hasOwnFaults)) {
            return false;
        }
        double neededPairs =
                Math.max(FEWEST_PAIRS, SHARE_ON_ONE_SIDE * values.pairs().size());
        return isFar(criteria)
                && values.matters(criteria)
                && values.agreeing().size() >= neededPairs
                && shift(values.pairs()) > FACTOR_OF_SHIFT * largestShiftBySeed();
    }

    /** The nth pair of seeds is of the same two repeats in every setting. */
    private double largestShiftBySeed() {
        Map<Integer, List<Pair>> byRepeats = new TreeMap<>();
        for (Delta delta : values.deltas()) {
            for (int i = 0; i < delta.pairsOfSeeds().size(); i++) {
                byRepeats
                        .computeIfAbsent(i, any -> new ArrayList<>())
                        .add(delta.pairsOfSeeds().get(i));
            }
        }
        return byRepeats.values().stream().mapToDouble(this::shift).max().orElse(0);
    }

    /** The size of the mean step, in which steps in opposite directions cancel. */
    private double shift(List<Pair> pairs) {
        return Math.abs(pairs.stream().mapToDouble(values::step).average().orElse(0));
    }

    Judgement judgement(Criteria criteria, int among) {
        if (values.judgement(criteria, among) == Judgement.DIFFERENT || isOneSided(criteria) && values.doSeedsAgree()) {
            return Judgement.DIFFERENT;
        }
        return isFar(criteria) ? Judgement.UNDECIDED : Judgement.CLOSE;
    }

    /** {@code 8.5 %}, or a difference in the metric's unit. */
    String inWords(double step) {
        return values.isGeometric()
                ? ChangeText.size(StrictMath.expm1(step))
                : ChangeText.withUnit(values.metric(), step);
    }
}
