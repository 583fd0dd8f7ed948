package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.ComparisonFamily;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says what an axis does to a metric: how the metric grows along numbers, or which other value hurts it most. */
record AxisEffect(Dimension axis, List<Contest> contests, Metric metric, ComparisonFamily family) {
    /** With more contests, the sentence names only the extremes. */
    private static final int MAX_CLAUSES = 4;

    /** Means have no single rate if they leave its curve by more than this share of their whole change. */
    private static final double MAX_BEND = 0.15;

    /** A change beyond this factor reassures nobody, even if it may be chance. */
    private static final double LARGE_FACTOR = 3;

    /** The change in one contest from its first value to its last number, or to its worst value. */
    private record Change(Contest contest, Alternative from, Alternative to, MetricChange judged) {}

    /** Empty if no contest has two means. */
    Optional<Finding> sentence() {
        List<Change> changes = contests.stream()
                .filter(contest -> contest.measured(metric).size() > 1)
                .map(this::change)
                .toList();
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        String beginning = picksWorst()
                ? "Compared with " + axis.words(0) + ", the " + metric.words() + " "
                : "From " + range(0, lastMeasured()) + ", the " + metric.words() + " ";
        if (changes.size() <= MAX_CLAUSES) {
            return Optional.of(Finding.sentence(
                    beginning, changes.stream().map(this::clause).toList()));
        }
        if (picksWorst()) {
            return Optional.of(Finding.sentence(beginning, ranges()));
        }
        List<Change> bySize = changes.stream()
                .sorted(comparingDouble((Change it) -> it.judged().share())
                        .thenComparingDouble(it -> it.judged().after()))
                .toList();
        return Optional.of(Finding.sentence(
                beginning + tally(changes) + ". At the extremes, the mean ",
                List.of(clause(bySize.get(bySize.size() - 1)), clause(bySize.get(0)))));
    }

    private int lastMeasured() {
        return contests.stream()
                .flatMap(it -> it.measured(metric).stream())
                .mapToInt(Alternative::index)
                .max()
                .orElse(0);
    }

    private boolean picksWorst() {
        return !axis.isNumeric() && axis.size() > 2;
    }

    private Change change(Contest contest) {
        List<Alternative> candidates = picksWorst() ? rankedBesideFirst(contest) : contest.measured(metric);
        return change(contest, candidates.get(candidates.size() - 1));
    }

    private Change change(Contest contest, Alternative to) {
        Alternative from = contest.measured(metric).get(0);
        return new Change(contest, from, to, to.changeFrom(from, metric, family));
    }

    private List<Alternative> rankedBesideFirst(Contest contest) {
        int first = contest.measured(metric).get(0).index();
        return contest.ranked(metric).stream().filter(it -> it.index() != first).toList();
    }

    /** {@code 5 to 25 nodes}, {@code no faults to partitions}. */
    private String range(int from, int to) {
        return axis.isNumeric() || Axes.isOption(axis.name()) && !axis.name().equals(Axes.NEMESIS)
                ? SettingWords.label(
                        axis.name(),
                        axis.values().get(from) + " to " + axis.values().get(to))
                : axis.words(from) + " to " + axis.words(to);
    }

    /** {@code clearly rose in 4 and clearly fell in 1 of 6 settings}. */
    private static String tally(List<Change> changes) {
        List<String> counts = new ArrayList<>();
        CellGroup.by(
                        changes.stream()
                                .map(Change::judged)
                                .filter(MetricChange::isClear)
                                .toList(),
                        AxisEffect::verb)
                .forEach((verb, alike) -> counts.add("clearly " + verb + " in " + alike.size()));
        return (counts.isEmpty() ? "changed clearly in none" : Enumeration.and(counts)) + " of " + changes.size()
                + " settings";
    }

    /** For many contests, the range of each value that clearly hurts, the worst first: {@code rose under kills (22 × to 73 ×)}. */
    private List<Finding> ranges() {
        List<Change> harms = contests.stream()
                .filter(contest -> contest.alternatives().get(0).has(metric))
                .flatMap(contest -> contest.measured(metric).stream().map(to -> change(contest, to)))
                .filter(it -> isHarm(it.judged()))
                .sorted(comparingDouble(it -> metric.lessIsBetter()
                        ? -it.judged().after()
                        : it.judged().after()))
                .toList();
        List<Finding> clauses = new ArrayList<>();
        CellGroup.by(
                        harms.stream().filter(it -> it.judged().isClear()).toList(),
                        it -> it.to().index())
                .forEach((value, clear) -> {
                    boolean hasRatios =
                            clear.stream().allMatch(it -> it.judged().hasRatio());
                    List<String> sizes = clear.stream()
                            .map(Change::judged)
                            .sorted(comparingDouble(it -> hasRatios ? it.ratio() : it.after()))
                            .map(it -> hasRatios ? it.ratioText() : Numbers.mean(metric, it.after()))
                            .distinct()
                            .toList();
                    String range = sizes.get(0) + (sizes.size() > 1 ? " to " + sizes.get(sizes.size() - 1) : "");
                    String share = clear.size() < contests.size()
                            ? " in " + clear.size() + " of " + contests.size() + " settings"
                            : "";
                    clauses.add(new Finding(
                            (clauses.isEmpty() ? verb(clear.get(0).judged()) + " " : "") + "under " + axis.words(value)
                                    + " (" + range + share + ")",
                            false));
                });
        // The worst mean must not be left out because it is noisy.
        harms.stream()
                .limit(1)
                .filter(worst -> !worst.judged().isClear())
                .map(this::clause)
                .forEach(clauses::add);
        return clauses.isEmpty() ? List.of(new Finding("got clearly worse in no setting", false)) : clauses;
    }

    private boolean isHarm(MetricChange change) {
        return change.exceedsThreshold() && change.isRise() == metric.lessIsBetter();
    }

    /** Even an undecided change has a largest plausible size. Empty if that is too large to reassure anybody. */
    private String bound(MetricChange judged) {
        return judged.interval()
                .filter(any -> judged.isOpen() && judged.repeats() >= ChangeRule.FEWEST_REPEATS)
                .map(known -> judged.isRise() ? known.high() : -known.low())
                .filter(size -> size > 0 && size < judged.before())
                .map(size -> ", and the true means very likely differ by less than " + Numbers.mean(metric, size))
                .orElse("");
    }

    private Finding clause(Change change) {
        MetricChange judged = change.judged();
        String where = new SettingScope(contests).of(List.of(change.contest()));
        String figures =
                Numbers.figure(metric, judged.before(), List.of(0.0)) + " → " + Numbers.mean(metric, judged.after());
        List<Double> values = List.copyOf(change.to().sample(metric).bySeed().values());
        if (judged.after() != 0 && values.contains(0.0)) {
            figures += ", though 0 in " + Collections.frequency(values, 0.0) + " of " + values.size() + " tests";
        }
        // Failed and excluded configurations have no mean.
        if (change.from().index() > 0 || !picksWorst() && change.to().index() < lastMeasured()) {
            figures += " from " + range(change.from().index(), change.to().index());
        }
        if (picksWorst()) {
            Finding worst = worst(change, where, figures);
            return new Finding(worst.text() + beyond(change), worst.isOpen());
        }
        String verb = judged.isClear() || judged.isOpen() && bound(judged).isEmpty()
                ? (verb(judged) + " " + factor(judged)).strip()
                : "showed no clear change";
        return new Finding(
                verb + where + " (" + figures + growth(change) + bound(judged) + turningPoint(change) + ")"
                        + beyond(change),
                judged.isOpen());
    }

    private Finding worst(Change change, String where, String figures) {
        MetricChange judged = change.judged();
        if (!isHarm(judged)) {
            return new Finding("did not get clearly worse" + where + " (at worst " + figures + ")", false);
        }
        List<Alternative> close = rankedBesideFirst(change.contest()).stream()
                .filter(other -> other.index() != change.to().index()
                        && !change.to().changeFrom(other, metric, family).isClear())
                .toList();
        String ratio = judged.hasRatio() ? ", " + judged.ratioText() : "";
        boolean isLarge =
                Math.max(judged.before(), judged.after()) > LARGE_FACTOR * Math.min(judged.before(), judged.after());
        boolean isAnyClear = rankedBesideFirst(change.contest()).stream()
                .map(other -> change(change.contest(), other).judged())
                .anyMatch(it -> it.isClear() && isHarm(it));
        if (!isAnyClear && !isLarge) {
            return new Finding(
                    "did not get clearly worse under any"
                            + (axis.name().equals(Axes.NEMESIS) ? " fault" : " other value") + where + " (at worst "
                            + figures + ratio + ", under "
                            + axis.words(change.to().index()) + bound(judged) + ")",
                    judged.isOpen());
        }
        List<Integer> worst = Stream.concat(
                        Stream.of(change.to()), close.stream().filter(any -> judged.isClear()))
                .map(Alternative::index)
                .sorted()
                .toList();
        boolean isOpen = judged.isOpen()
                || close.stream()
                        .anyMatch(other ->
                                change.to().changeFrom(other, metric, family).isOpen());
        return new Finding(
                verb(judged) + " most under " + axis.words(worst) + where
                        + (worst.size() > 1 ? ", in no clear order (at worst " : " (") + figures + ratio + ")",
                isOpen);
    }

    private static String verb(MetricChange change) {
        if (change.isClear()) {
            return change.isRise() ? "rose" : "fell";
        }
        return change.isRise() ? "may have risen" : "may have fallen";
    }

    private static String factor(MetricChange change) {
        return change.hasRatio() ? (change.isRise() ? "" : "to ") + change.ratioText() : "";
    }

    /** The mean slope of a time over the network's latency, and otherwise the mean factor for twice the number. */
    private String growth(Change change) {
        MetricChange judged = change.judged();
        if (!axis.isNumeric() || !judged.isClear()) {
            return "";
        }
        double from = axis.numbers().get(change.from().index());
        double to = axis.numbers().get(change.to().index());
        if (to > from && axis.name().equals(TestOption.LATENCY.label()) && metric.unit() == Metric.Unit.MILLIS) {
            double slope = (judged.after() - judged.before()) / (to - from);
            return follows(change, number -> judged.before() + slope * (number - from))
                    ? ", on average " + UnitFormat.threeDigits(Math.abs(slope)) + " ms for each ms of latency"
                    : largestStep(change);
        }
        double doublings = StrictMath.log(to / from) / StrictMath.log(2);
        if (from <= 0 || doublings <= 1 || !judged.hasRatio()) {
            return "";
        }
        double exponent = StrictMath.log(judged.ratio()) / StrictMath.log(to / from);
        return follows(change, number -> judged.before() * StrictMath.pow(number / from, exponent))
                ? ", " + Numbers.factor(StrictMath.pow(2, exponent)) + " per doubling"
                : largestStep(change);
    }

    /** Whether all means lie near this curve, so that its rate describes them. */
    private boolean follows(Change change, DoubleUnaryOperator curve) {
        double tolerance =
                MAX_BEND * Math.abs(change.judged().after() - change.judged().before());
        return change.contest().measured(metric).stream()
                .allMatch(it -> Math.abs(it.mean(metric)
                                - curve.applyAsDouble(axis.numbers().get(it.index())))
                        <= tolerance);
    }

    private String largestStep(Change change) {
        List<Alternative> means = change.contest().measured(metric);
        int end = IntStream.range(1, means.size())
                .boxed()
                .max(comparingDouble(i ->
                        Math.abs(means.get(i).mean(metric) - means.get(i - 1).mean(metric))))
                .orElseThrow();
        return ", unevenly, with the largest step from "
                + range(means.get(end - 1).index(), means.get(end).index());
    }

    /** The two ends alone would hide a value between them that is clearly above or below both. */
    private String turningPoint(Change change) {
        List<Alternative> ranked = change.contest().ranked(metric);
        return Stream.of(ranked.get(0), ranked.get(ranked.size() - 1))
                .filter(it -> Stream.of(change.from(), change.to())
                        .allMatch(end -> it.changeFrom(end, metric, family).isClear()))
                .map(it -> ", but " + Numbers.mean(metric, it.mean(metric)) + " with " + axis.words(it.index()))
                .collect(joining());
    }

    /** The worst mean among the values that are not compared because their tests have failed. */
    private String beyond(Change change) {
        Function<Alternative, Optional<Double>> mean = it -> Sample.meanOf(it.cells(), metric);
        return change.contest().alternatives().stream()
                .filter(it ->
                        !it.has(metric) && it.failures() > 0 && mean.apply(it).isPresent())
                .max(comparingDouble(it -> mean.apply(it).orElseThrow() * (metric.lessIsBetter() ? 1 : -1)))
                .map(it -> " where the tests are valid, and was "
                        + Numbers.mean(metric, mean.apply(it).orElseThrow()) + " with " + axis.words(it.index()))
                .orElse("");
    }
}
