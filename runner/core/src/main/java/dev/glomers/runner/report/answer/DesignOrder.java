package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ComparisonFamily;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Says which design is best in a metric, and where two designs change places. */
record DesignOrder(List<Contest> contests, Metric metric, ComparisonFamily family) {
    private static final int MAX_CLAUSES = 4;
    private static final double FAR_APART = 2;

    /** Reversals are looked for among so many of the best designs of each contest. */
    private static final int MAX_PLACES = 8;

    /** @param names the design with the best mean, and those that are level with it */
    private record Lead(List<String> names, boolean isOpen) {}

    private record Win(String winner, String loser) {
        Win reversed() {
            return new Win(loser, winner);
        }
    }

    /** The best first. A design that misses a limit cannot win where another one passes. */
    private List<Alternative> candidates(Contest contest) {
        List<Alternative> ranked = contest.ranked(metric);
        List<Alternative> passing =
                ranked.stream().filter(it -> !it.fallsShort()).toList();
        return passing.isEmpty() ? ranked : passing;
    }

    /** The design that is clearly better than each other candidate. */
    Optional<String> winner(Contest contest) {
        return Optional.of(lead(contest))
                .filter(lead -> candidates(contest).size() > 1
                        && !lead.isOpen()
                        && lead.names().size() == 1)
                .map(lead -> lead.names().get(0));
    }

    private Lead lead(Contest contest) {
        List<Alternative> candidates = candidates(contest);
        SortedMap<Integer, String> level = new TreeMap<>();
        boolean isOpen = false;
        for (Alternative design : candidates) {
            MetricChange change = design.changeFrom(candidates.get(0), metric, family);
            isOpen |= change.isOpen();
            if (!change.isClear() && !change.isOpen()) {
                level.put(design.index(), design.name());
            }
        }
        return new Lead(List.copyOf(level.values()), isOpen);
    }

    /** {@code tree has the fewest messages per operation with 25 nodes (10 against 30 for star); star has ...} */
    Optional<Finding> leaders() {
        List<Contest> compared =
                contests.stream().filter(it -> it.measured(metric).size() > 1).toList();
        List<Map.Entry<Lead, List<Contest>>> leads =
                new ArrayList<>(CellGroup.by(compared, this::lead).entrySet());
        leads.sort(comparing((Map.Entry<Lead, List<Contest>> it) -> it.getKey().isOpen())
                .thenComparingInt(it -> -it.getValue().size()));
        List<Finding> clauses = new ArrayList<>();
        leads.stream()
                .limit(MAX_CLAUSES)
                .forEach(it -> clauses.add(clause(it.getKey(), it.getValue(), clauses.isEmpty())));
        if (leads.size() > MAX_CLAUSES) {
            clauses.add(new Finding(
                    "the table has the other settings",
                    leads.get(leads.size() - 1).getKey().isOpen()));
        }
        boolean isRestricted = compared.stream()
                .anyMatch(it -> candidates(it).size() < it.measured(metric).size()
                        || it.alternatives().stream().anyMatch(design -> design.failures() > 0 && !design.has(metric)));
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.sentence(isRestricted ? "Of those that pass, " : "", clauses));
    }

    private Finding clause(Lead lead, List<Contest> led, boolean namesMetric) {
        boolean isShared = lead.names().size() > 1;
        String verb =
                lead.isOpen() ? (isShared ? " may share" : " may have") : isShared ? " are about level for" : " has";
        String least = metric == Metric.MSGS_PER_OP ? " the fewest" : " the lowest";
        String claim = (metric.lessIsBetter() ? least : " the highest") + (namesMetric ? " " + metric.words() : "");
        return new Finding(
                Enumeration.some(lead.names(), 3)
                        + verb
                        + claim
                        + new SettingScope(contests).of(led)
                        + (isShared ? "" : margin(led)),
                lead.isOpen());
    }

    /** How far the winner is ahead of the next candidate. */
    private String margin(List<Contest> led) {
        List<List<Alternative>> fields = led.stream().map(this::candidates).toList();
        if (fields.size() == 1) {
            List<Alternative> field = fields.get(0);
            String next = field.size() < 2
                    ? ""
                    : " against " + Numbers.mean(metric, field.get(1).mean(metric)) + " for "
                            + field.get(1).name();
            return " (" + Numbers.mean(metric, field.get(0).mean(metric)) + next + ")";
        }
        List<Double> ratios = fields.stream()
                .map(field -> field.size() < 2
                        ? 0
                        : field.get(0).mean(metric) / field.get(1).mean(metric))
                .sorted()
                .toList();
        if (!ratios.stream().allMatch(ratio -> ratio > 0 && Double.isFinite(ratio))) {
            return "";
        }
        return Stream.of(ratios.get(0), ratios.get(ratios.size() - 1))
                .map(Numbers::factor)
                .distinct()
                .collect(joining(" to ", " (", " the next best)"));
    }

    /** If the designs are close in all of these metrics, names the clear winner of the key metric that divides them most. */
    static Optional<String> otherLead(List<Contest> contests, List<Metric> metrics, ComparisonFamily family) {
        ToDoubleFunction<Metric> spread = metric ->
                contests.stream().mapToDouble(it -> it.spread(metric)).max().orElse(1);
        boolean areClose = metrics.stream().allMatch(it -> spread.applyAsDouble(it) < FAR_APART);
        return Metric.key().stream()
                .filter(other -> areClose && spread.applyAsDouble(other) >= FAR_APART)
                .sorted(comparingDouble(spread).reversed())
                .flatMap(other -> new DesignOrder(contests, other, family).leaders().stream())
                .filter(lead -> !lead.isOpen())
                .findFirst()
                .map(lead -> "Another metric tells them apart: " + lead.text());
    }

    /** Names the best two designs of which each clearly beats the other somewhere. */
    Optional<Finding> reversal() {
        Map<Win, List<Contest>> wins = new LinkedHashMap<>();
        List<List<Alternative>> rankings =
                contests.stream().map(it -> it.ranked(metric)).toList();
        for (int place = 0; place < MAX_PLACES; place++) {
            for (int index = 0; index < contests.size(); index++) {
                List<Alternative> ranked = rankings.get(index);
                for (int lower = place + 1; lower < ranked.size(); lower++) {
                    if (ranked.get(lower)
                            .changeFrom(ranked.get(place), metric, family)
                            .isClear()) {
                        wins.computeIfAbsent(
                                        new Win(
                                                ranked.get(place).name(),
                                                ranked.get(lower).name()),
                                        any -> new ArrayList<>())
                                .add(contests.get(index));
                    }
                }
            }
        }
        List<Win> reversed = wins.keySet().stream()
                .filter(win -> wins.containsKey(win.reversed()))
                .toList();
        Function<Win, String> where = win -> new SettingScope(contests).of(wins.getOrDefault(win, List.of()));
        String others = reversed.size() > 2
                ? " It also reverses for " + Plural.of(reversed.size() / 2 - 1, "other pair") + "."
                : "";
        return reversed.stream()
                .findFirst()
                .map(win -> new Finding(
                        "The order reverses: %s beats %s%s, but loses to it%s.%s"
                                .formatted(
                                        win.winner(),
                                        win.loser(),
                                        where.apply(win),
                                        where.apply(win.reversed()),
                                        others),
                        false));
    }
}
