package dev.glomers.bench.check;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The list of the checks that need no workload of Maelstrom's. The key {@code check}, the flag {@code --checker}, its
 * help and the manual follow from it.
 */
@SuppressWarnings("ImmutableEnumChecker") // A definition does not change.
public enum LibraryChecker {
    QUEUE(QueueChecks.QUEUE),
    TOTAL_QUEUE(QueueChecks.TOTAL_QUEUE),
    QUEUE_ONCE(QueueChecks.QUEUE_ONCE),
    COUNTER(CounterCheck.COUNTER),
    SET(CollectionChecks.SET),
    SET_FULL(CollectionChecks.SET_FULL),
    SET_WITH_REMOVAL(CollectionChecks.SET_WITH_REMOVAL),
    LOCK(ExclusionChecks.LOCK),
    OWNER(ExclusionChecks.OWNER),
    LEADER(ExclusionChecks.LEADER),
    BANK(BankCheck.BANK),
    APPEND_ONLY(CollectionChecks.APPEND_ONLY),
    CONVERGENCE(StalenessChecks.CONVERGENCE),
    FRESH(StalenessChecks.FRESH),
    ONCE(EffectChecks.ONCE),
    SAME(EffectChecks.SAME),
    NONE(EffectChecks.NONE),
    IDEMPOTENT(EffectChecks.IDEMPOTENT),
    CRUD(CrudCheck.CRUD),
    LONG_FORK(TransactionChecks.LONG_FORK),
    CAUSAL_REVERSE(CollectionChecks.CAUSAL_REVERSE),
    LIST_APPEND(TransactionChecks.LIST_APPEND),
    RW_REGISTER(TransactionChecks.RW_REGISTER),
    LINEARIZABLE(LinearizableCheck.LINEARIZABLE);

    private final CheckDefinition definition;

    LibraryChecker(CheckDefinition definition) {
        this.definition = definition;
    }

    public CheckDefinition definition() {
        return definition;
    }

    /** The name on the command line: {@code total-queue}. */
    public String label() {
        return CheckerOption.label(this);
    }

    public static List<String> labels() {
        return Arrays.stream(values()).map(LibraryChecker::label).toList();
    }

    public static Optional<LibraryChecker> of(String label) {
        return Arrays.stream(values())
                .filter(each -> each.label().equals(label))
                .findFirst();
    }

    /** The checkers for the ops of a history that belongs to no workload. */
    public static List<LibraryChecker> fitting(History history) {
        List<String> functions = history.clientOps().map(Op::f).distinct().toList();
        return Arrays.stream(values())
                .filter(each -> functions.stream().anyMatch(each.definition::isSuggestedBy))
                .toList();
    }

    /** Whether it has this option. All can judge each key by itself. */
    public boolean has(CheckerOption option) {
        return option.equals(CheckerOption.INDEPENDENT) || definition.options().contains(option);
    }

    /** The options of all checks. */
    public static List<CheckerOption> allOptions() {
        return Arrays.stream(values())
                .flatMap(each -> each.definition.options().stream())
                .distinct()
                .toList();
    }
}
