package dev.glomers.runner.report.answer;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says which designs remain to choose from when several metrics count: those that no other design beats in all of them. */
record Tradeoffs(List<Contest> contests, List<Metric> metrics) {
    /** With more different choices, the table is easier to read than a sentence. */
    private static final int MAX_CLAUSES = 2;

    /** Empty if the sentences about the best design in each metric say it all. */
    Optional<String> sentence() {
        Map<List<String>, List<Contest>> byChoice = CellGroup.by(contests, this::unbeaten);
        boolean hasCompromise = contests.get(0).alternatives().size() > 2
                && byChoice.keySet().stream().anyMatch(names -> names.size() > 1);
        if (metrics.size() < 2 || !hasCompromise || byChoice.size() > MAX_CLAUSES || byChoice.containsKey(List.of())) {
            return Optional.empty();
        }
        List<String> clauses = new ArrayList<>();
        byChoice.forEach((names, alike) -> clauses.add(Enumeration.and(names) + new SettingScope(contests).of(alike)));
        return Optional.of(
                "By their means, the best trade-offs are " + String.join("; ", clauses) + ", in the order of the "
                        + metrics.get(0).words() + ". Nothing else that passes beats one of them in every metric.");
    }

    private List<String> unbeaten(Contest contest) {
        List<Alternative> designs = contest.ranked(metrics.get(0)).stream()
                .filter(design -> !design.fallsShort() && metrics.stream().allMatch(design::has))
                .toList();
        return designs.stream()
                .filter(design ->
                        designs.stream().noneMatch(other -> isNoWorse(other, design) && !isNoWorse(design, other)))
                .map(Alternative::name)
                .toList();
    }

    private boolean isNoWorse(Alternative design, Alternative other) {
        return metrics.stream()
                .allMatch(metric -> (design.mean(metric) - other.mean(metric)) * (metric.lessIsBetter() ? 1 : -1) <= 0);
    }
}
