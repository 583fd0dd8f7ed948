package dev.glomers.bench.check;

import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The checkers of the workloads, by name. The package description shows how to use them. */
public final class Checkers {
    /** A step of a transaction. */
    private static final Keyword READ = Keyword.of("r");

    private Checkers() {}

    /** The workloads that have a checker, sorted. */
    public static List<String> workloads() {
        return Workloads.names();
    }

    /**
     * The checker that {@code bench check} uses. Its results have the parts {@code :exceptions}, {@code :stats}, {@code
     * :availability} and {@code :workload}. A history that was visibly cut short is never valid: see {@link Cutoff}.
     *
     * @param workload one of {@link #workloads}
     * @throws IllegalArgumentException if there is no such workload
     */
    public static Checker of(String workload, CheckOptions options) {
        return CheckerWrapper.around(
                ofWholeTest(workload, options),
                (checker, history) -> Cutoff.shownBy(history, workload)
                        .map(cutoff -> cutoff.check(checker, history))
                        .orElseGet(() -> checker.check(history)));
    }

    /** The same for callers that decide themselves whether a history is complete. */
    public static Checker ofWholeTest(String workload, CheckOptions options) {
        return all(workloadPart(workload, options), options);
    }

    /** The same for ops with values of the form {@code [key value]}: judges each key by itself. */
    public static Checker ofKeys(String workload, CheckOptions options) {
        Checker keys = CheckDefinition.forKeys(
                workloadPart(workload, options), history -> history.clientOps().anyMatch(op -> op.isOk("read")));
        return all(keys, options);
    }

    private static Checker all(Checker workload, CheckOptions options) {
        return options.strict()
                ? Checks.all(workload, options.availability())
                : Checks.ofMaelstrom(workload, options.availability());
    }

    /**
     * The workload's own checker, whose results are the part {@code :workload} of {@link #of}. It may throw an
     * exception if the history belongs to another workload.
     *
     * @param workload one of {@link #workloads}
     * @throws IllegalArgumentException if there is no such workload
     */
    public static Checker workloadPart(String workload, CheckOptions options) {
        return WorkloadFactory.create(
                        workload, WorkloadOptions.forChecker(options.consistencyModels(), options.strict()))
                .map(Workload::checker)
                .map(Checks::requiringInvocations)
                .orElseThrow(() -> new IllegalArgumentException("expected one of the workloads "
                        + String.join(", ", workloads()) + ", found \"" + workload + "\""));
    }

    /** The functions that a workload's checker looks at; empty for all. */
    public static List<String> roles(String workload) {
        return CheckDefinition.named(workload)
                .map(check -> check.roles(Map.of()))
                .orElse(List.of());
    }

    private static boolean hasRead(@Nullable Object transaction) {
        return transaction instanceof Collection<?> steps
                && steps.stream().anyMatch(step -> step instanceof List<?> parts && parts.contains(READ));
    }

    /** A warning if a history can only be valid because it has no result that this workload's checker judges. */
    public static Optional<String> nothingJudged(String workload, History history) {
        if (workload.startsWith("txn-")
                && history.clientOps().noneMatch(op -> op.type() == OpType.OK && hasRead(op.value()))) {
            return Optional.of("There was nothing to judge: no transaction with a read succeeded.");
        }
        List<String> judged = CheckDefinition.named(workload)
                .map(check -> check.judged(Map.of()))
                .orElse(List.of());
        return judged.isEmpty() || history.clientOps().anyMatch(op -> op.type() == OpType.OK && judged.contains(op.f()))
                ? Optional.empty()
                : Optional.of("There was nothing to judge: no " + String.join(" or ", judged) + " succeeded.");
    }
}
