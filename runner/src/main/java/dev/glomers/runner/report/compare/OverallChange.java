package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The judgement of a metric over the settings of a case, or over some of them.
 *
 * @param yardstick present between two engines
 */
record OverallChange(Aggregate values, Judgement judgement, Optional<Yardstick> yardstick) {
    private static final double MUCH_LARGER = 1.5;

    /**
     * Judges each metric over each case. Between engines, the settings with and without faults stay apart, since their
     * yardsticks differ. The settings with one value of a parameter are added only if they show what their case does not.
     */
    static List<OverallChange> of(List<CellComparison> cells, List<Metric> metrics, Criteria criteria) {
        List<Candidates> all = new ArrayList<>();
        for (Scope ofCase : Scope.ofCases(cells)) {
            List<Scope> main = criteria.comparesEngines() ? ofCase.byFaults() : List.of(ofCase);
            List<Scope> parts = ofCase.withParts();
            metrics.forEach(metric -> all.add(new Candidates(aggregates(main, metric), aggregates(parts, metric))));
        }
        int amongMain =
                criteria.runs() * all.stream().mapToInt(it -> tests(it.main())).sum();
        int amongParts =
                criteria.runs() * all.stream().mapToInt(it -> tests(it.parts())).sum();
        List<OverallChange> changes = new ArrayList<>();
        for (Candidates candidates : all) {
            List<OverallChange> shown = new ArrayList<>(judged(candidates.main(), criteria, amongMain));
            for (OverallChange part : judged(candidates.partsByChange(criteria), criteria, amongParts)) {
                if (part.isFinding(criteria) && shown.stream().noneMatch(it -> it.covers(part, criteria))) {
                    shown.add(part);
                }
            }
            changes.addAll(shown);
        }
        return changes;
    }

    /** One metric of one case. */
    private record Candidates(List<Aggregate> main, List<Aggregate> parts) {
        /** Between versions with different seeds, a search among parts would mostly find the luck of those seeds. */
        List<Aggregate> partsByChange(Criteria criteria) {
            return parts.stream()
                    .filter(Aggregate::hasSeveralSettings)
                    .filter(part -> criteria.comparesEngines() || part.hasSameSeeds())
                    .sorted(comparing(part -> -Math.abs(part.change())))
                    .toList();
        }
    }

    /** A metric that is equal in every pair, such as a success rate of 1, shows neither a change nor agreement. */
    private static List<Aggregate> aggregates(List<Scope> scopes, Metric metric) {
        return scopes.stream()
                .flatMap(scope -> Aggregate.of(scope, metric).stream())
                .filter(values -> !values.isIdentical())
                .toList();
    }

    /** How many of them get a statistical test of their own. */
    private static int tests(List<Aggregate> aggregates) {
        return (int) aggregates.stream().filter(Aggregate::hasSeveralSettings).count();
    }

    private static List<OverallChange> judged(List<Aggregate> aggregates, Criteria criteria, int among) {
        return aggregates.stream().map(values -> of(values, criteria, among)).toList();
    }

    private static OverallChange of(Aggregate values, Criteria criteria, int among) {
        if (!criteria.comparesEngines()) {
            return new OverallChange(values, values.judgement(criteria, among), Optional.empty());
        }
        Yardstick yardstick = Yardstick.of(values);
        return new OverallChange(values, yardstick.judgement(criteria, among), Optional.of(yardstick));
    }

    /** Whether a part of the case adds nothing to this. Between engines, one with a much larger change points to a cause. */
    private boolean covers(OverallChange part, Criteria criteria) {
        boolean isMuchLarger = Math.abs(part.values.change()) > MUCH_LARGER * Math.abs(values.change());
        return isFinding(criteria)
                && (judgement == part.judgement || judgement == Judgement.DIFFERENT)
                && !(criteria.comparesEngines() && isMuchLarger);
    }

    /** Whether the change is worth a sentence. */
    boolean isFinding(Criteria criteria) {
        return judgement.isShownChange()
                || yardstick.filter(it -> it.isOneSided(criteria)).isPresent();
    }
}
