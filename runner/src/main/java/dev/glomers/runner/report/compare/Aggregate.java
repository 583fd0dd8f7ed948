package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Difference;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * One metric of two runs over the settings of a scope, each of which has the same weight.
 *
 * <p>The unit of evidence is the seed. Settings that share a seed have the same faults, and so may all be lucky
 * together: nine settings with three seeds are three observations, and only with 27 seeds are they 27.
 *
 * @param deltas those of the settings in which the metric can be compared, and is not always about 0
 * @param isGeometric whether means are geometric, so that a setting with large values does not hide the others. They are
 *     arithmetic for a metric that can be 0
 */
record Aggregate(Scope scope, Metric metric, List<Delta> deltas, boolean isGeometric) {
    private static final int FEWEST_SEEDS = 3;

    /** These tests come on top of those of the groups, and should add little to the risk of a false mark. */
    private static final double RISK = Difference.RISK / 10;

    /** The level of the t-test over the seeds, for a change that the single tests confirm. */
    private static final double RISK_IF_CONSISTENT = 0.05;

    /** Empty if no setting has anything to compare. */
    static Optional<Aggregate> of(Scope scope, Metric metric) {
        List<Delta> deltas = scope.cells().stream()
                .flatMap(cell -> cell.deltas().stream())
                .filter(delta -> delta.metric() == metric && delta.isMeasured())
                .toList();
        boolean isGeometric = !metric.isUsuallyZero()
                && deltas.stream().allMatch(delta -> delta.difference().range().isAboveZero());
        return deltas.isEmpty() ? Optional.empty() : Optional.of(new Aggregate(scope, metric, deltas, isGeometric));
    }

    /** False if this says no more than the judgement of its only setting. */
    boolean hasSeveralSettings() {
        return deltas.size() > 1;
    }

    List<Pair> pairs() {
        return deltas.stream().flatMap(delta -> delta.pairs().stream()).toList();
    }

    boolean hasSameSeeds() {
        return pairs().stream().allMatch(Pair::hasOneSeed);
    }

    boolean isIdentical() {
        return pairs().stream().allMatch(pair -> pair.difference() == 0);
    }

    double before() {
        return mean(Pair::before);
    }

    double after() {
        return mean(Pair::after);
    }

    private double mean(ToDoubleFunction<Pair> value) {
        return isGeometric
                ? StrictMath.exp(average(pair -> StrictMath.log(value.applyAsDouble(pair))))
                : average(value);
    }

    private double average(ToDoubleFunction<Pair> value) {
        return deltas.stream()
                .mapToDouble(delta ->
                        delta.pairs().stream().mapToDouble(value).average().orElseThrow())
                .average()
                .orElseThrow();
    }

    double difference() {
        return after() - before();
    }

    /** The difference as a share of the base; infinite for a rise from 0. */
    double change() {
        return difference() == 0 ? 0 : difference() / Math.abs(before());
    }

    boolean isTowardWorse() {
        return metric.lessIsBetter() ? difference() > 0 : difference() < 0;
    }

    boolean matters(Criteria criteria) {
        return criteria.matters(metric, before(), difference());
    }

    /** The pairs that have changed in the same direction as the mean. */
    List<Pair> agreeing() {
        double direction = difference();
        return pairs().stream()
                .filter(pair -> pair.difference() * direction > 0)
                .toList();
    }

    /** A pair's change on the scale on which changes are averaged: the logarithm of its ratio, or its difference. */
    double step(Pair pair) {
        return isGeometric ? StrictMath.log(pair.after() / pair.before()) : pair.difference();
    }

    /** The difference from the base's mean that such a step makes. */
    double differenceOf(double step) {
        return isGeometric ? before() * StrictMath.expm1(step) : step;
    }

    /** The confidence interval of {@link #difference}. Empty with too few seeds. */
    Optional<Interval> interval() {
        return meanStep()
                .map(step -> step.interval(Difference.RISK))
                .map(steps -> new Interval(differenceOf(steps.low()), differenceOf(steps.high())));
    }

    private record Observation(String seed, double weight, double step) {}

    /**
     * Estimates the mean step, with a standard error that is clustered by seed. If all settings have all seeds, this is
     * the t-test of each seed's mean.
     */
    private Optional<Estimate> meanStep() {
        Function<Pair, String> seed = seedOfPair();
        List<Observation> all = deltas.stream()
                .flatMap(delta -> delta.pairs().stream()
                        .map(pair -> new Observation(
                                seed.apply(pair),
                                1.0 / deltas.size() / delta.pairs().size(),
                                step(pair))))
                .toList();
        double mean = average(this::step);
        double squaredResiduals = 0;
        double squaredWeights = 0;
        for (List<Observation> ofSeed : CellGroup.by(all, Observation::seed).values()) {
            double residual = ofSeed.stream()
                    .mapToDouble(it -> it.weight() * (it.step() - mean))
                    .sum();
            double weight = ofSeed.stream().mapToDouble(Observation::weight).sum();
            squaredResiduals += residual * residual;
            squaredWeights += weight * weight;
        }
        // A seed that only some settings have counts for less (Kish's effective sample size).
        double seeds = 1 / squaredWeights;
        return Math.round(seeds) < FEWEST_SEEDS
                ? Optional.empty()
                : Optional.of(new Estimate(mean, Math.sqrt(squaredResiduals * seeds / (seeds - 1)), seeds - 1));
    }

    /** If the runs have different seeds, those of the run with fewer decide which pairs depend on each other. */
    private Function<Pair, String> seedOfPair() {
        Function<Pair, String> ofBase = pair -> pair.first().seed();
        Function<Pair, String> ofOther = pair -> pair.second().seed();
        return count(ofBase) <= count(ofOther) ? ofBase : ofOther;
    }

    private long count(Function<Pair, String> seed) {
        return pairs().stream().map(seed).distinct().count();
    }

    /** @param among how many aggregates are judged together. They share the risk (Bonferroni) */
    Judgement judgement(Criteria criteria, int among) {
        if (!hasSeveralSettings()) {
            return deltas.get(0).judgement(criteria);
        }
        if (matters(criteria)) {
            double risk = RISK / among;
            return isSignificant(risk) || isConsistent(criteria, risk)
                    ? criteria.ofShownChange(isTowardWorse())
                    : Judgement.UNDECIDED;
        }
        return criteria.isSurelySmall(metric, before(), interval()) ? Judgement.NEGLIGIBLE : Judgement.UNDECIDED;
    }

    private boolean isSignificant(double risk) {
        return meanStep()
                .filter(step -> {
                    int seeds = (int) Math.round(step.degreesOfFreedom() + 1);
                    return Math.max(step.pValue(), Difference.chanceOfSeparation(seeds, seeds)) <= risk;
                })
                .isPresent();
    }

    /** Whether the seeds show the change at the usual level of 5 %, however much the settings depend on each other. */
    boolean doSeedsAgree() {
        return meanStep().filter(step -> step.pValue() <= RISK_IF_CONSISTENT).isPresent();
    }

    /**
     * Three seeds can never be significant. But if both runs have the same seeds, a pair's change no longer has the luck
     * that the settings share, so the pairs are evidence too: most must have changed by enough to matter (the sign
     * test). {@link #doSeedsAgree} limits the risk where the pairs still depend on each other.
     */
    private boolean isConsistent(Criteria criteria, double risk) {
        if (!hasSameSeeds() || !doSeedsAgree()) {
            return false;
        }
        int all = distinct(pairs());
        int changed = distinct(agreeing().stream()
                .filter(pair -> criteria.matters(metric, pair.before(), pair.difference()))
                .toList());
        return 2 * BinomialDistribution.of(all, 0.5).cumulativeProbability(all - changed) <= risk;
    }

    /** Settings that differ only in a parameter without effect repeat one test, which counts once. */
    private static int distinct(List<Pair> pairs) {
        return CellGroup.by(pairs, pair -> List.of(pair.first().seed(), pair.before(), pair.after()))
                .size();
    }
}
