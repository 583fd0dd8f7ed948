package dev.glomers.checkers.workload;

import dev.glomers.checkers.OpText;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types of values that checks need. A history with other values gets an unknown verdict, since it proves nothing.
 */
public final class ValueTypes {
    private static final String RESULT_FIX = "use reply or result to select that part of the response";

    private ValueTypes() {}

    /** The values that clients send are integers of 64 bits. */
    public static Requirement sendsIntegers(String role) {
        return history -> history.clientOps()
                .filter(op -> op.isInvocation(role) && !(op.value() instanceof Long))
                .findFirst()
                .map(op -> new Sentences(
                        "The check needs an integer as the value of each " + role + ", but " + describe(op, "sent"),
                        "write, for example, value: $1..5"));
    }

    public static Requirement returnsIntegers(String role) {
        return returns(role, "an integer of at most 64 bits", value -> value instanceof Long);
    }

    public static Requirement returnsLists(String role) {
        return returns(role, "a list of all elements", value -> value instanceof Collection);
    }

    public static Requirement returnsBalances() {
        return returns(
                "read",
                "an object with an integer balance for each account",
                value -> value instanceof Map<?, ?> balances
                        && balances.values().stream().allMatch(balance -> balance == null || balance instanceof Long));
    }

    /** Needs {@link Views#namedFields}. */
    public static Requirement returnsFields(String role, String... fields) {
        return returns(
                role,
                "an object with " + String.join(" and ", fields),
                value -> value instanceof Map<?, ?> object
                        && Stream.of(fields).map(Keyword::of).allMatch(object::containsKey));
    }

    private static Requirement returns(String role, String type, Predicate<@Nullable Object> hasType) {
        return history -> Requirements.oks(history, role)
                .filter(op -> !hasType.test(op.value()))
                .findFirst()
                .map(op -> new Sentences(
                        "The check needs " + type + " as the result of each " + role + ", but " + describe(op, "got"),
                        RESULT_FIX));
    }

    /**
     * No two ops of this role that may have taken effect have the same value, so each result can be traced to one op.
     */
    public static Requirement sendsDistinctValues(String role) {
        return history -> {
            Set<@Nullable Object> seen = new LinkedHashSet<>();
            return history.clientOps()
                    .filter(op -> op.isInvocation(role) && history.end(op) != OpType.FAIL && !seen.add(op.value()))
                    .findFirst()
                    .map(op -> new Sentences(
                            "The check needs a different value in each " + role + ", but " + describe(op, "again sent"),
                            "use $unique in the value"));
        };
    }

    /** Transactions write each value to a key only once, and never null, which stands for the initial state. */
    public static Requirement writesDistinctValues() {
        List<Keyword> writes = Stream.of("w", "append").map(Keyword::of).toList();
        return history -> {
            Set<Object> seen = new LinkedHashSet<>();
            Predicate<Object> isAmbiguous = operation -> Edn.at(operation, 0) instanceof Keyword function
                    && writes.contains(function)
                    && (Edn.at(operation, 2) == null || !seen.add(operation));
            return history.clientOps()
                    .filter(op -> op.type() == OpType.INVOKE
                            && op.value() instanceof List<?> operations
                            && operations.stream().anyMatch(isAmbiguous))
                    .findFirst()
                    .map(op -> new Sentences(
                            "The check needs a different value other than null in each write to a key, but "
                                    + describe(op, "sent"),
                            "use $unique in the value"));
        };
    }

    private static String describe(Op op, String verb) {
        String type = op.value() instanceof String ? " (a string)" : "";
        return "process " + op.shownProcess() + " " + verb + " " + OpText.value(op.value()) + type + " at "
                + OpText.time(op);
    }
}
