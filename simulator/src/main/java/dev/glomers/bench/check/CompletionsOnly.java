package dev.glomers.bench.check;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import java.util.Map;

/**
 * Judges histories without invocations, such as the first example in Elle's README. They do not say which ops were
 * concurrent, so only checks that need no real time can judge them.
 */
public final class CompletionsOnly {
    /** Replaces the default, strict serializability, which adds only real time to it. */
    public static final String DEFAULT_MODEL = "serializable";

    private CompletionsOnly() {}

    /**
     * The checker for a history that {@link History#hasOnlyCompletions}. If it needs invocations, its verdict is
     * unknown.
     *
     * @param name of the workload, or of the {@link LibraryChecker}
     */
    public static Checker checker(
            String name, Checker checker, CheckOptions common, Map<CheckerOption, String> values) {
        CheckDefinition check = CheckDefinition.named(name).orElse(null);
        if (check == null || !check.has(CheckTrait.NEEDS_NO_INVOCATIONS)) {
            return checker;
        }
        return CheckerWrapper.around(
                checker,
                (inner, history) -> check.has(CheckTrait.USES_CONSISTENCY_MODELS)
                                && TransactionChecks.needRealTime(new CheckSettings(values, common), history)
                        ? Verdict.compose(Map.of(
                                "workload",
                                Verdict.unknown(
                                        "The history has no invocations, so the real-time order of its transactions"
                                                + " is unknown: check a model without real time, such as --consistency-models "
                                                + DEFAULT_MODEL + ".")))
                        : inner.check(history.withoutRequiredPairs()));
    }
}
