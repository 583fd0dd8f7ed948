package dev.glomers.runner.report.designs;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.sidebyside.Alternative;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Says for one metric which design is ahead in which settings, and where the order of the designs changes. */
final class Ranking {
    /** With more designs, there are too many pairs to describe. */
    private static final int MAX_PAIRED = 8;

    private final Metric metric;
    private final List<Contest> contests;
    private final SettingScope scope;

    /** Two designs, each of which is clearly ahead of the other in some settings. */
    private record Reversal(String one, String other, List<Contest> ahead, List<Contest> behind) {}

    Ranking(Metric metric, List<Contest> all) {
        this.metric = metric;
        this.contests = all.stream()
                .filter(contest -> contest.measured(metric).size() > 1)
                .toList();
        this.scope = new SettingScope(all);
    }

    /** Empty if no setting has measured the metric for two designs. */
    Optional<String> words() {
        List<MetricChange> changes =
                contests.stream().flatMap(contest -> contest.changes(metric)).toList();
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        if (changes.stream()
                .noneMatch(change -> change.isClear() || change.outcome() == MetricChange.Outcome.UNDECIDED)) {
            return Optional.of(scoped("The designs have about the same " + metric.words(), contests) + ".");
        }
        return Optional.of(lacksRepeats() ? observed() : judged());
    }

    private boolean lacksRepeats() {
        return contests.stream()
                .flatMap(contest -> contest.changes(metric))
                .allMatch(change -> change.repeats() < ChangeRule.FEWEST_REPEATS);
    }

    /** Whether a setting has no leader, and a difference that more repeats could decide. */
    boolean isOpen() {
        return !lacksRepeats()
                && contests.stream()
                        .filter(contest -> contest.leader(metric).isEmpty())
                        .flatMap(contest -> contest.changes(metric))
                        .anyMatch(change -> change.outcome() == MetricChange.Outcome.UNDECIDED);
    }

    /** Without intervals, this only says what the tests have measured. */
    private String observed() {
        Map<String, List<Contest>> wins = wins(contest -> contest.best(metric).filter(best -> contest.shows(metric)));
        return wins.isEmpty() ? noLeader() : "In these tests, " + leaders(wins, "had");
    }

    private String judged() {
        Map<String, List<Contest>> wins = wins(contest -> contest.leader(metric));
        List<Reversal> reversals = reversals();
        boolean leadersSwap =
                reversals.stream().anyMatch(pair -> wins.containsKey(pair.one()) && wins.containsKey(pair.other()));
        List<String> sentences = new ArrayList<>();
        sentences.add(wins.isEmpty() ? noLeader() : (leadersSwap ? "The order changes: " : "") + leaders(wins, "has"));

        if (!leadersSwap && !reversals.isEmpty()) {
            Reversal first = reversals.get(0);
            sentences.add("The order changes%s: %s is ahead of %s %s, but behind it %s."
                    .formatted(
                            reversals.size() == 1 ? "" : ", for example",
                            first.one(),
                            first.other(),
                            scope.of(first.ahead()),
                            scope.of(first.behind())));
        }
        return String.join(" ", sentences);
    }

    /** The settings that each design wins, by its name. */
    private Map<String, List<Contest>> wins(Function<Contest, Optional<Alternative>> winner) {
        Map<String, List<Contest>> wins = new LinkedHashMap<>();
        for (Contest contest : contests) {
            winner.apply(contest)
                    .ifPresent(design -> wins.computeIfAbsent(design.name(), name -> new ArrayList<>())
                            .add(contest));
        }
        return wins;
    }

    /** {@code tree has the fewest messages per operation with 5 nodes; star with 25 nodes.} */
    private String leaders(Map<String, List<Contest>> wins, String verb) {
        List<String> clauses = new ArrayList<>();
        wins.forEach((name, won) ->
                clauses.add(scoped(clauses.isEmpty() ? name + " " + verb + " " + superlative() : name, won)));
        return String.join("; ", clauses) + ".";
    }

    private String noLeader() {
        return "No single design clearly has " + superlative() + ".";
    }

    private String superlative() {
        String least = metric == Metric.MSGS_PER_OP ? "the fewest " : "the lowest ";
        return (metric.lessIsBetter() ? least : "the highest ") + metric.words();
    }

    private String scoped(String claim, List<Contest> where) {
        return (claim + " " + scope.of(where)).strip();
    }

    private List<Reversal> reversals() {
        List<Alternative> designs = contests.get(0).designs();
        if (designs.size() > MAX_PAIRED) {
            return List.of();
        }
        List<Reversal> pairs = new ArrayList<>();
        for (int one = 0; one < designs.size(); one++) {
            for (int other = one + 1; other < designs.size(); other++) {
                pairs.add(new Reversal(
                        designs.get(one).name(),
                        designs.get(other).name(),
                        whereAhead(one, other),
                        whereAhead(other, one)));
            }
        }
        pairs.removeIf(pair -> pair.ahead().isEmpty() || pair.behind().isEmpty());
        return pairs;
    }

    private List<Contest> whereAhead(int one, int other) {
        return contests.stream()
                .filter(contest -> contest.isAhead(one, other, metric))
                .toList();
    }
}
