package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ComparisonFamily;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SettingWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what an axis does to a metric: how the metric grows along numbers, or which other value hurts it most. */
record AxisEffect(Dimension axis, List<Contest> contests, Metric metric, ComparisonFamily family) {
    /** With more contests, the sentence names only the extremes. */
    private static final int MAX_CLAUSES = 4;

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
                : "From " + range(0, axis.size() - 1) + ", the " + metric.words() + " ";
        if (changes.size() <= MAX_CLAUSES) {
            return Optional.of(Finding.sentence(
                    beginning, changes.stream().map(this::clause).toList()));
        }
        List<Change> bySize = changes.stream()
                .sorted(comparingDouble((Change it) -> it.judged().share())
                        .thenComparingDouble(it -> it.judged().after()))
                .toList();
        return Optional.of(Finding.sentence(
                beginning + tally(changes) + ". At the extremes, the mean ",
                List.of(clause(bySize.get(bySize.size() - 1)), clause(bySize.get(0)))));
    }

    private boolean picksWorst() {
        return !axis.isNumeric() && axis.size() > 2;
    }

    private Change change(Contest contest) {
        Alternative from = contest.measured(metric).get(0);
        List<Alternative> candidates = picksWorst() ? rankedBesideFirst(contest) : contest.measured(metric);
        Alternative to = candidates.get(candidates.size() - 1);
        return new Change(contest, from, to, to.changeFrom(from, metric, family));
    }

    private List<Alternative> rankedBesideFirst(Contest contest) {
        int first = contest.measured(metric).get(0).index();
        return contest.ranked(metric).stream().filter(it -> it.index() != first).toList();
    }

    /** {@code 5 to 25 nodes}, {@code no faults to partitions}. */
    private String range(int from, int to) {
        return axis.isNumeric()
                ? SettingWords.label(
                        axis.name(),
                        axis.values().get(from) + " to " + axis.values().get(to))
                : axis.words(from) + " to " + axis.words(to);
    }

    /** {@code had a higher mean in 4 and a lower mean in 1 of 6 settings (clear in 3)}. */
    private String tally(List<Change> changes) {
        List<Change> counted = changes.stream()
                .filter(it -> picksWorst() ? isHarm(it.judged()) : it.judged().exceedsThreshold())
                .toList();
        List<String> counts = CellGroup.by(
                        counted,
                        it -> picksWorst()
                                ? "under " + axis.words(it.to().index())
                                : it.judged().isRise() ? "a higher mean" : "a lower mean")
                .entrySet()
                .stream()
                .sorted(comparingInt(it -> -it.getValue().size()))
                .map(it -> it.getKey() + " in " + it.getValue().size())
                .toList();
        if (counts.isEmpty()) {
            return (picksWorst() ? "got clearly worse" : "changed clearly") + " in none of " + changes.size()
                    + " settings";
        }
        long clear = counted.stream().filter(it -> it.judged().isClear()).count();
        return "had %s%s of %s settings (a clear change in %s)"
                .formatted(
                        picksWorst() ? "the worst mean " : "",
                        Enumeration.and(counts),
                        changes.size(),
                        clear == 0 ? "none" : clear);
    }

    private boolean isHarm(MetricChange change) {
        return change.exceedsThreshold() && change.isRise() == metric.lessIsBetter();
    }

    private Finding clause(Change change) {
        MetricChange judged = change.judged();
        String where = new SettingScope(contests).of(List.of(change.contest()));
        String figures =
                Numbers.figure(metric, judged.before(), List.of(0.0)) + " → " + Numbers.mean(metric, judged.after());
        // Failed and excluded configurations have no mean.
        if (change.from().index() > 0 || !picksWorst() && change.to().index() < axis.size() - 1) {
            figures += " from " + range(change.from().index(), change.to().index());
        }
        if (picksWorst()) {
            return worst(change, where, figures);
        }
        String verb = judged.isClear() || judged.isOpen()
                ? (verb(judged) + " " + factor(judged)).strip()
                : "showed no clear change";
        return new Finding(
                verb + where + " (" + figures + growth(change) + turningPoint(change) + ")", judged.isOpen());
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
        String doubt = close.isEmpty() || !judged.isClear()
                ? ""
                : ", but not clearly more than under "
                        + axis.words(
                                close.stream().map(Alternative::index).sorted().toList());
        boolean isOpen = judged.isOpen()
                || close.stream()
                        .anyMatch(other ->
                                change.to().changeFrom(other, metric, family).isOpen());
        return new Finding(
                verb(judged) + " most under " + axis.words(change.to().index()) + where + " (" + figures + ratio + doubt
                        + ")",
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
        if (!axis.isNumeric() || !judged.isClear() && !judged.isOpen()) {
            return "";
        }
        double from = axis.numbers().get(change.from().index());
        double to = axis.numbers().get(change.to().index());
        if (to > from && axis.name().equals(TestOption.LATENCY.label()) && metric.unit() == Metric.Unit.MILLIS) {
            return ", " + UnitFormat.threeDigits(Math.abs(judged.after() - judged.before()) / (to - from))
                    + " ms per ms";
        }
        double doublings = StrictMath.log(to / from) / StrictMath.log(2);
        return from > 0 && doublings > 1 && judged.hasRatio()
                ? ", " + Numbers.factor(StrictMath.pow(judged.ratio(), 1 / doublings)) + " per doubling"
                : "";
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
}
