package dev.glomers.bench.check;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.elle.AnomalyReport;
import dev.glomers.checkers.elle.ElleOptions;
import dev.glomers.checkers.elle.ElleOptions.Assumption;
import dev.glomers.checkers.elle.RealtimeOrder;
import dev.glomers.checkers.history.History;
import java.util.List;
import java.util.Map;

/**
 * Judges histories without invocations, such as the first example in Elle's README. They do not say which ops were
 * concurrent, so only checks that need no real time can judge them.
 */
public final class CompletionsOnly {
    /** Replaces the default, strict serializability, which adds only real time to it. */
    public static final String DEFAULT_MODEL = "serializable";

    private static final List<String> OF_TRANSACTIONS = List.of(
            "txn-list-append",
            "txn-rw-register",
            LibraryChecker.LIST_APPEND.label(),
            LibraryChecker.RW_REGISTER.label());
    private static final List<String> OF_RESULTS =
            List.of(LibraryChecker.BANK.label(), LibraryChecker.LONG_FORK.label(), LibraryChecker.LEADER.label());

    private CompletionsOnly() {}

    /**
     * The checker for a history that {@link History#hasOnlyCompletions}. If it needs invocations, its verdict is
     * unknown.
     *
     * @param name of the workload, or of the {@link LibraryChecker}
     */
    public static Checker checker(
            String name, Checker checker, CheckOptions common, Map<CheckerOption, String> values) {
        if (!OF_TRANSACTIONS.contains(name) && !OF_RESULTS.contains(name)) {
            return checker;
        }
        return CheckerWrapper.around(
                checker,
                (inner, history) -> OF_TRANSACTIONS.contains(name) && needsRealTime(history, common, values)
                        ? Verdict.compose(Map.of(
                                "workload",
                                Verdict.unknown(
                                        "The history has no invocations, so the real-time order of its transactions"
                                                + " is unknown: check a model without real time, such as --consistency-models "
                                                + DEFAULT_MODEL + ".")))
                        : inner.check(history.withoutRequiredPairs()));
    }

    private static boolean needsRealTime(History history, CheckOptions common, Map<CheckerOption, String> values) {
        ElleOptions options = ElleOptions.of(common.consistencyModels());
        if (values.containsKey(CheckerOption.ANOMALIES)) {
            options = options.withoutAnomalies(CheckerOption.split(values.getOrDefault(CheckerOption.ANOMALIES, "")));
        }
        return CheckerOption.split(values.getOrDefault(CheckerOption.ASSUME, ""))
                        .contains(CheckerOption.label(Assumption.LINEARIZABLE_KEYS))
                || new AnomalyReport(options).orders(history).stream().anyMatch(RealtimeOrder.class::isInstance);
    }
}
