package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toSet;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which of the designs within the limits is best, and where a design clearly loses. */
final class Ranking {

    /** A multiple of a shorter time overstates what a client would notice. */
    private static final double SHORT_MS = 20;

    private final CaseAnswer answer;
    private final List<String> candidates;
    private final SettingScope scope;

    /** Those that some design has passed, with only the candidates. The leading one is the first. */
    private final List<Contest> contests;

    private record Loss(String loser, String winner, MetricChange change, Contest contest) {

        /** What the loss is at least, relative to the winner. The largest ratio itself is often just the noisiest. */
        double certainSize() {
            double least = change.interval()
                    .map(it -> Math.min(Math.abs(it.low()), Math.abs(it.high())))
                    .orElse(0.0);
            return least
                    / Math.max(Math.abs(change.before()), change.metric().unit() == Metric.Unit.MILLIS ? SHORT_MS : 0);
        }
    }

    Ranking(CaseAnswer answer) {
        this.answer = answer;
        this.candidates = answer.withinLimits();
        this.scope = new SettingScope(answer.contests());
        this.contests = answer.contests().stream()
                .filter(Contest::isPassed)
                .sorted(comparing(
                        contest -> !contest.setting().equals(answer.leading().setting())))
                .map(contest -> contest.among(candidates))
                .toList();
    }

    /** A sentence about the main metric, and one about the next if the first does not already name its winner. */
    List<String> sentences() {
        if (candidates.size() < 2) {
            return withoutRivals().stream().toList();
        }
        List<Metric> metrics = answer.metrics().stream()
                .filter(metric -> contests.stream()
                        .anyMatch(contest -> !contest.ranked(metric).isEmpty()))
                // Throughput mostly repeats the requested rate.
                .filter(metric ->
                        metric != Metric.THROUGHPUT || losses(metric).findAny().isPresent())
                .toList();
        if (metrics.isEmpty()) {
            return List.of();
        }
        Metric cost = metrics.get(0);
        Set<String> winners = wins(cost).keySet();
        // The price of a single winner matters more than any other loss. Several winners already lose to each other.
        Predicate<Loss> isOfWinner = loss -> winners.contains(loss.loser());
        Optional<Loss> largest = metrics.stream()
                .flatMap(this::losses)
                .filter(loss -> winners.size() < 2)
                .max(comparing(isOfWinner::test).thenComparingDouble(Loss::certainSize));
        String price = largest.map(loss -> (isOfWinner.test(loss) ? ", but" : "; " + loss.loser())
                        + words(loss, loss.change().metric() == cost && winners.contains(loss.winner())))
                .orElse("");
        List<String> sentences = new ArrayList<>();
        sentences.add(restriction() + (winners.isEmpty() ? tie(cost) : leaders(cost)) + price + ".");
        List<String> named =
                largest.filter(isOfWinner).map(Loss::winner).stream().toList();
        metrics.stream()
                .skip(1)
                .filter(metric -> !wins(metric).isEmpty())
                .findFirst()
                .filter(metric -> !List.copyOf(wins(metric).keySet()).equals(named))
                .ifPresent(metric -> sentences.add(restriction() + leaders(metric) + "."));
        return sentences;
    }

    /** The contests that each design clearly wins, by its name. */
    private Map<String, List<Contest>> wins(Metric metric) {
        Map<String, List<Contest>> wins =
                CellGroup.by(contests, contest -> contest.leader(metric).orElse(""));
        wins.remove("");
        return wins;
    }

    private Optional<String> withoutRivals() {
        if (candidates.isEmpty()) {
            boolean isJudged = answer.cells().stream().allMatch(CellGroup::wasTried);
            return isJudged ? Optional.of("No design passes all its tests.") : Optional.empty();
        }
        List<Contest> passed = contests.stream()
                .filter(contest -> contest.isPassed()
                        && StatusMark.ofAll(contest.alternatives().get(0).cells()) == StatusMark.GOOD)
                .toList();
        if (passed.size() == answer.contests().size()) {
            return Optional.of("Only " + candidates.get(0) + " passes all its tests.");
        }
        return passed.isEmpty()
                ? Optional.empty()
                : Optional.of(candidates.get(0) + " passes all its tests" + scope.of(passed) + ".");
    }

    private String restriction() {
        if (candidates.equals(answer.names())) {
            return "";
        }
        return answer.cells().stream().anyMatch(Alternative::hasFailed)
                ? "Of those that pass " + evidence() + ", "
                : "Of those within the limits in " + evidence() + ", ";
    }

    /** How many tests each candidate has passed, since one more repeat may still miss a limit. */
    private String evidence() {
        IntSummaryStatistics passed = candidates.stream()
                .mapToInt(this::passedTests)
                .filter(count -> count > 0)
                .summaryStatistics();
        boolean countsAll = contests.size() == answer.contests().size()
                && contests.stream()
                        .flatMap(contest -> contest.alternatives().stream())
                        .allMatch(design ->
                                design.measured().size() == design.cells().size());
        String tests = Plural.of(passed.getMax(), countsAll ? "test" : "compared test");
        if (passed.getMin() < passed.getMax()) {
            return "all their " + passed.getMin() + " to " + tests;
        }
        return (passed.getMax() > 2 ? "all " : "their ") + tests;
    }

    private int passedTests(String name) {
        return contests.stream()
                .flatMap(contest -> contest.among(List.of(name)).alternatives().stream())
                .mapToInt(design -> design.measured().size())
                .sum();
    }

    /** {@code tree has the fewest messages per operation with 25 nodes, and star with 5 nodes}. */
    private String leaders(Metric metric) {
        List<String> clauses = new ArrayList<>();
        wins(metric)
                .forEach((name, won) -> clauses.add(name
                        + (clauses.isEmpty() ? " has " + superlative(metric) : "")
                        + (winsThroughout(name, metric, won) ? "" : scope.of(won))));
        return String.join(", and ", clauses);
    }

    /**
     * Whether the design has the best mean everywhere, and each value of each condition is part of a clear win. To
     * leave out the odd noisy contest would then suggest that another design wins it.
     */
    private boolean winsThroughout(String name, Metric metric, List<Contest> won) {
        return conditions(won).equals(conditions(answer.contests()))
                && contests.size() == answer.contests().size()
                && contests.stream()
                        .map(contest -> contest.ranked(metric))
                        .allMatch(ranked ->
                                !ranked.isEmpty() && ranked.get(0).name().equals(name));
    }

    private static Set<Map.Entry<String, String>> conditions(List<Contest> contests) {
        return contests.stream()
                .flatMap(contest -> contest.setting().entrySet().stream())
                .collect(toSet());
    }

    private String tie(Metric metric) {
        Contest contest = contests.stream()
                .filter(it -> !it.ranked(metric).isEmpty())
                .findFirst()
                .orElseThrow();
        List<Alternative> front = contest.front(metric);
        List<String> names = front.stream().map(Alternative::name).toList();
        String claim = superlative(metric) + scope.of(List.of(contest));
        boolean differ = front.stream()
                .flatMap(it -> it.changeFrom(front.get(0), metric).stream())
                .anyMatch(MetricChange::exceedsThreshold);
        return differ
                ? "%s had %s, but it takes more repeats to tell it from %s"
                        .formatted(names.get(0), claim, Enumeration.some(names.subList(1, names.size()), 3))
                : Enumeration.some(names, 3) + " are about level for " + claim;
    }

    private String words(Loss loss, boolean isToTheWinnerJustNamed) {
        MetricChange change = loss.change();
        String size = change.before() > 0
                ? Numbers.factor(change.ratio())
                : Numbers.withUnit(change.metric(), change.after());
        String rival = isToTheWinnerJustNamed
                ? ""
                : " to " + loss.winner() + " in " + change.metric().words();
        return " clearly loses" + rival + " (" + size + scope.of(List.of(loss.contest())) + ")";
    }

    private Stream<Loss> losses(Metric metric) {
        return contests.stream().flatMap(contest -> {
            List<Alternative> ranked = contest.ranked(metric);
            return ranked.stream()
                    .skip(1)
                    .flatMap(design -> design.changeFrom(ranked.get(0), metric).stream()
                            .filter(change -> change.outcome() == MetricChange.Outcome.WORSE)
                            .map(change -> new Loss(design.name(), ranked.get(0).name(), change, contest)));
        });
    }

    private static String superlative(Metric metric) {
        String least = metric == Metric.MSGS_PER_OP ? "the fewest " : "the lowest ";
        return (metric.lessIsBetter() ? least : "the highest ") + metric.words();
    }
}
