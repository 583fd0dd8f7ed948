package dev.glomers.bench.input.workload;

import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs several checkers on one history, all of which must hold. Each checker has its own part of the results.
 *
 * @param parts the checkers, by the names of their parts
 * @param labels the words with which the explanations of a part begin; empty if all checks are about the same requests
 * @param isOfScenario whether one valid part is enough if the others have nothing to judge, since a scenario keeps only
 *     a few operations of a test
 */
record CombinedChecker(Map<String, Checker> parts, Map<String, String> labels, boolean isOfScenario)
        implements CheckerWrapper {
    /** Combines the checkers of these checks. The parts of a checker that occurs twice are called name and name-2. */
    static Checker of(List<Check> checks, WorkloadOptions options) {
        if (checks.size() == 1) {
            return checks.get(0).checker().apply(options);
        }
        Map<String, Checker> parts = new LinkedHashMap<>();
        Map<String, String> labels = new LinkedHashMap<>();
        boolean needsLabels = checks.stream()
                        .map(check -> new TreeSet<>(check.seen()))
                        .distinct()
                        .count()
                > 1;
        for (Check check : checks) {
            String name = check.name();
            for (int number = 2; parts.containsKey(name); number++) {
                name = check.name() + "-" + number;
            }
            parts.put(name, check.checker().apply(options));
            if (needsLabels) {
                labels.put(name, "Check %s (%s): ".formatted(check.name(), String.join(", ", check.seen())));
            }
        }
        return new CombinedChecker(parts, labels, /* isOfScenario= */ false);
    }

    @Override
    public Verdict check(History history) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        parts.forEach((name, checker) -> verdicts.put(
                name, labelled(name, new CrashSafeChecker(Checks.requiringInvocations(checker)).check(history))));
        Verdict all = Verdict.compose(verdicts);
        boolean isEnough = isOfScenario
                && all.validity() == Validity.UNKNOWN
                && verdicts.values().stream().anyMatch(each -> each.validity() == Validity.VALID);
        Validity validity = isEnough ? Validity.VALID : all.validity();
        // Explanations and pictures look for an error where a single check has it.
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>();
        verdicts.values().stream()
                .filter(each -> each.validity() != Validity.VALID && each.validity() == validity)
                .limit(1)
                .forEach(first -> results.putAll(first.results()));
        if (validity == Validity.INVALID && !labels.isEmpty()) {
            results.put(Keyword.of(Explained.KEY), violations(verdicts.values()));
        }
        results.putAll(all.results());
        return all.with(validity, results)
                .withAnomalies(all.anomalies().stream()
                        .map(anomaly -> anomaly.inCheck(anomaly.part()))
                        .toList());
    }

    /** Says in the explanations of a part which of the workload's checks they are about. */
    private Verdict labelled(String part, Verdict verdict) {
        String label = labels.get(part);
        if (label == null) {
            return verdict;
        }
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        Explained.of(results).ifPresent(text -> results.put(Keyword.of(Explained.KEY), label + text));
        return verdict.with(verdict.validity(), results)
                .withAnomalies(verdict.anomalies().stream()
                        .map(anomaly -> anomaly.reworded(text -> label + text))
                        .toList());
    }

    /** Returns a line for each violated check, since checks of different requests find different bugs. */
    private static String violations(Collection<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict -> verdict.validity() == Validity.INVALID)
                .map(verdict -> Explained.of(verdict.results())
                        .orElseGet(() -> verdict.anomalies().get(0).explanation()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new CombinedChecker(changedParts(change), labels, isOfScenario);
    }

    @Override
    public Checker ofScenario() {
        return new CombinedChecker(changedParts(Checker::ofScenario), labels, true);
    }

    private Map<String, Checker> changedParts(UnaryOperator<Checker> change) {
        Map<String, Checker> changed = new LinkedHashMap<>(parts);
        changed.replaceAll((name, checker) -> change.apply(checker));
        return changed;
    }
}
