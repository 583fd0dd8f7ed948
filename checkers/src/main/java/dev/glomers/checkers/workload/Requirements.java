package dev.glomers.checkers.workload;

import dev.glomers.checkers.OpText;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The evidence that checks need before they call a history valid. Without it, a service that does nothing would pass.
 */
public final class Requirements {
    private Requirements() {}

    /** An op of one of these roles was acknowledged. */
    public static Requirement acknowledged(String... roles) {
        return history -> {
            if (Stream.of(roles).anyMatch(role -> hasOk(history, role))) {
                return Optional.empty();
            }
            List<String> sent = Stream.of(roles).filter(history::has).toList();
            String names = String.join(" or ", sent.isEmpty() ? List.of(roles[0]) : sent);
            return Optional.of(new Sentences(
                    "No " + names + " was " + (sent.isEmpty() ? "sent" : "acknowledged")
                            + ", so there is nothing to judge",
                    ""));
        };
    }

    /** An op of this role returned a result. */
    public static Requirement succeeded(String role) {
        return Requirement.of(
                history -> hasOk(history, role), "No " + role + " succeeded, so there is nothing to judge", "");
    }

    /** A read succeeded after the last fault and the last write. */
    public static Requirement finalRead() {
        return history -> finalOps(history, "read").isEmpty()
                ? Optional.of(new Sentences(
                        "There was no final read, so lost writes cannot be detected",
                        ProgramOps.fixForFinalOps(history, "write at-end: also below the request that reads")))
                : finalOpIfSent("read").unmetBy(history);
    }

    /** If clients sent this request at the end of the test, at least one of them got a result. */
    public static Requirement finalOpIfSent(String role) {
        return history -> {
            List<Op> sent = finalOps(history, role);
            return sent.isEmpty() || sent.stream().anyMatch(op -> history.end(op) == OpType.OK)
                    ? Optional.empty()
                    : Optional.of(new Sentences(
                            "No final " + role + " succeeded (clients sent " + sent.size()
                                    + "), so lost writes cannot be detected",
                            ""));
        };
    }

    private static List<Op> finalOps(History history, String role) {
        return history.clientOps()
                .filter(op -> op.isInvocation(role) && op.isFinal())
                .toList();
    }

    /** A read began after a write had been acknowledged, and succeeded. */
    public static Requirement readAfter(String read, String... writes) {
        return Requirement.of(
                history -> history.clientOps()
                        .filter(op -> Stream.of(writes).anyMatch(op::isOk))
                        .limit(1)
                        .anyMatch(first -> oks(history, read).anyMatch(op -> history.began(op) > first.index())),
                "No " + read + " succeeded after the first acknowledged " + writes[0]
                        + ", so lost writes cannot be detected",
                "");
    }

    /** A read returned something other than the initial state. */
    public static Requirement changedFrom(String read, Object initial) {
        return Requirement.of(
                history -> oks(history, read).anyMatch(op -> !initial.equals(op.value())),
                "Every successful " + read + " returned " + OpText.value(initial)
                        + ", so nothing shows that a write took effect",
                "");
    }

    /** Two reads returned different results, or a read contained a value that was written. */
    public static Requirement writeObserved(String read, String... writes) {
        return history -> {
            Set<@Nullable Object> written = new LinkedHashSet<>();
            for (Object value : sentValues(history, writes)) {
                // An empty register also returns null.
                if (value != null) {
                    written.add(value);
                }
                // The value of a cas, or of a write to a map, ends with what it stores.
                if (value instanceof List<?> pair && pair.size() == 2 && pair.get(1) != null) {
                    written.add(pair.get(1));
                }
            }
            Optional<Op> first = oks(history, read).findFirst();
            return first.filter(
                            op -> !resultsVary(history, read) && !JsonValues.contains(op.value(), written::contains))
                    .map(op -> new Sentences(
                            "Every successful " + read + " returned " + OpText.value(op.value())
                                    + ", so nothing shows that a write took effect",
                            ""));
        };
    }

    /** Two reads of a bank returned different balances. */
    public static Requirement balanceChanged() {
        return history -> {
            boolean isOnlyAtEnd = oks(history, "read").allMatch(Op::isFinal);
            return oks(history, "read")
                    .findFirst()
                    .filter(first -> !resultsVary(history, "read"))
                    .map(first -> new Sentences(
                            "No balance ever changed between two reads: every successful read returned "
                                    + OpText.value(first.value()),
                            isOnlyAtEnd ? "also read the balances while the transfers run" : ""));
        };
    }

    /** An element left a queue or a stack. Needs {@link Views#emptyAsRefusal} or {@link Views#emptyAsObservation}. */
    public static Requirement elementTaken(String take) {
        return Requirement.of(
                history -> oks(history, take).anyMatch(op -> !Views.EMPTY.equals(op.value()))
                        || oks(history, "drain").anyMatch(op -> !JsonValues.isEmpty(op.value())),
                "No " + take + " ever returned an element, so nothing shows that elements are stored",
                "");
    }

    /** A transaction read something other than the initial state. Needs {@link Views#microOps}. */
    public static Requirement transactionObserved() {
        List<Keyword> reads = Stream.of("r", "read", "poll").map(Keyword::of).toList();
        Predicate<@Nullable Object> isObservation = operation -> operation instanceof List<?> parts
                && parts.size() > 1
                && parts.get(0) instanceof Keyword function
                && reads.contains(function)
                && !JsonValues.isEmpty(parts.get(parts.size() - 1))
                && !Views.NULL.equals(parts.get(parts.size() - 1));
        return Requirement.of(
                history -> history.clientOps()
                        .anyMatch(op -> op.type() == OpType.OK && JsonValues.contains(op.value(), isObservation)),
                "No successful transaction read a value, so nothing shows that a write took effect",
                "");
    }

    /**
     * Ids could have collided: there are two of them, and they are not merely the distinct values that clients sent.
     */
    public static Requirement idsGenerated() {
        Requirement two = Requirement.of(
                history -> oks(history, "generate").count() > 1,
                "Fewer than two requests for an id succeeded, so there is nothing to compare",
                "");
        Requirement own = Requirement.of(
                history -> oks(history, "generate").anyMatch(op -> !isSentValue(history, op, op.value()))
                        || sentValues(history, "generate").size()
                                < history.clientOps()
                                        .filter(op -> op.isInvocation("generate"))
                                        .count(),
                "Each id is the unique value that its client sent, so no id could have been duplicated",
                "name the field with the id below reply or result");
        return history -> two.unmetBy(history).or(() -> own.unmetBy(history));
    }

    /** A request was sent twice, and got both responses. */
    public static Requirement repeatedRequest() {
        return Requirement.of(
                history -> history.clientOps()
                        .anyMatch(op -> op.type() == OpType.OK && Edn.at(op.extra(), "answers") != null),
                "No request succeeded twice, so there are no responses to compare",
                "");
    }

    /**
     * The responses to repeated requests depend on the state of the service, so a second execution would have changed
     * them.
     */
    public static Requirement answersVary() {
        return Requirement.of(
                history -> history.clientOps()
                                .filter(op -> op.type() == OpType.OK && Edn.at(op.extra(), "answers") != null)
                                .filter(op -> !isSentValue(history, op, Edn.at(op.extra(), "answers", 0)))
                                .map(op -> Edn.at(op.extra(), "answers"))
                                .distinct()
                                .count()
                        > 1,
                "All repeated requests got the same response, or only their own value back, so a second execution"
                        + " would go unnoticed",
                "name a field below reply that each execution changes, or add a check of the effects");
    }

    private static boolean isSentValue(History history, Op completion, @Nullable Object value) {
        return Objects.equals(
                value, history.invocation(completion).orElse(completion).value());
    }

    public static boolean hasOk(History history, String role) {
        return oks(history, role).findAny().isPresent();
    }

    /** Whether an op of this role returned something other than null, {@code []} or <code>{}</code>. */
    public static boolean hasNonEmptyResult(History history, String role) {
        return oks(history, role).anyMatch(op -> !JsonValues.isEmpty(op.value()));
    }

    private static boolean resultsVary(History history, String role) {
        return oks(history, role).map(Op::value).distinct().limit(2).count() > 1;
    }

    static Stream<Op> oks(History history, String role) {
        return history.clientOps().filter(op -> op.isOk(role));
    }

    static Set<@Nullable Object> sentValues(History history, String... roles) {
        Set<@Nullable Object> values = new LinkedHashSet<>();
        history.clientOps()
                .filter(op -> Stream.of(roles).anyMatch(op::isInvocation))
                .forEach(op -> values.add(op.value()));
        return values;
    }
}
