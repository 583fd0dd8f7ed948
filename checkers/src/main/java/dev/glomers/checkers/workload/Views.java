package dev.glomers.checkers.workload;

import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Rewrites the responses of a user's service into the form that a checker expects. Each op keeps its index. */
public final class Views {
    private static final Keyword ERROR = Keyword.of("error");
    private static final Keyword ANSWERS = Keyword.of("answers");
    private static final Keyword KEY_DOES_NOT_EXIST = Keyword.of("key-does-not-exist");
    /** Stands for a null that is a real value, since the models of linearizability take null for an unknown value. */
    static final Symbol NULL = Symbol.of("nil");
    /** What the models of a queue and a stack take for the result of a removal that has found no element. */
    static final Symbol EMPTY = Symbol.of("empty");

    private Views() {}

    /**
     * All values in the form of {@link JsonValues#normalized}, including both responses to a request that was sent
     * twice.
     */
    static History normalized(History history) {
        return changed(history, op -> {
            Op normalized = withValue(op, JsonValues.normalized(op.value()));
            if (!op.extra().containsKey(ANSWERS)) {
                return normalized;
            }
            Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(op.extra());
            extra.put(ANSWERS, JsonValues.normalized(extra.get(ANSWERS)));
            return new Op(op.index(), op.timeNanos(), op.type(), op.process(), op.f(), normalized.value(), extra);
        });
    }

    /**
     * A read that fails with the error {@code key-does-not-exist} has observed that there is no value, like a read of
     * null.
     */
    public static UnaryOperator<History> absentAs(String role, @Nullable Object initial) {
        return history -> changed(history, op -> {
            boolean isAbsent = op.f().equals(role) && (isNotFound(op) || op.type() == OpType.OK && op.value() == null);
            return isAbsent ? withType(op, OpType.OK).withValue(initial) : op;
        });
    }

    private static boolean isNotFound(Op op) {
        return op.type() == OpType.FAIL
                && KEY_DOES_NOT_EXIST.equals(Edn.at(op.extra().get(ERROR), 0));
    }

    /** An op that returns all elements of a collection may return null or <code>{}</code> if there are none. */
    public static UnaryOperator<History> emptyAsList(String role) {
        return history -> changed(
                absentAs(role, List.of()).apply(history),
                op -> op.isOk(role) && op.value() instanceof Map<?, ?> fields && fields.isEmpty()
                        ? op.withValue(List.of())
                        : op);
    }

    /**
     * An op that takes one element and returns an empty result has taken nothing, unless clients have put in that very
     * value.
     */
    public static UnaryOperator<History> emptyAsRefusal(String put, String take) {
        return whereEmpty(put, take, op -> op.type() == OpType.FAIL ? op : withType(op, OpType.FAIL));
    }

    /** For the models of linearizability, such an op has also observed that there was no element. */
    public static UnaryOperator<History> emptyAsObservation(String put, String take) {
        return whereEmpty(put, take, op -> withType(op, OpType.OK).withValue(EMPTY));
    }

    private static UnaryOperator<History> whereEmpty(String put, String take, UnaryOperator<Op> change) {
        return history -> {
            Set<@Nullable Object> elements = Requirements.sentValues(history, put);
            return changed(history, op -> {
                boolean isEmpty = op.isOk(take) && JsonValues.isEmpty(op.value()) && !elements.contains(op.value());
                return isEmpty || (op.f().equals(take) && isNotFound(op)) ? change.apply(op) : op;
            });
        };
    }

    /** A read of null in a successful transaction has observed that its key has no value. Needs {@link #microOps}. */
    public static History nullReadsAsObservations(History history) {
        return changed(
                history,
                op -> op.type() == OpType.OK && op.value() instanceof List<?> operations
                        ? op.withValue(
                                operations.stream().map(Views::withNullRead).toList())
                        : op);
    }

    private static @Nullable Object withNullRead(@Nullable Object operation) {
        return operation instanceof List<?> parts
                        && parts.size() == 3
                        && parts.get(0) instanceof Keyword function
                        && List.of("r", "read").contains(function.name())
                        && parts.get(2) == null
                ? Arrays.<@Nullable Object>asList(function, parts.get(1), NULL)
                : operation;
    }

    /** Lets the models of linearizability handle null as an element that clients put in, take out and read. */
    public static UnaryOperator<History> nullAsElement(String put, String get) {
        return history -> !Requirements.sentValues(history, put).contains(null)
                ? history
                : changed(history, op -> {
                    if (op.isOk("read") && op.value() instanceof List<?> elements) {
                        return op.withValue(elements.stream()
                                .map(element -> element == null ? NULL : element)
                                .toList());
                    }
                    return op.value() == null && (op.f().equals(put) || op.isOk(get)) ? op.withValue(NULL) : op;
                });
    }

    /** Names the fields of results with keywords, for checkers that look up a field such as {@code :term}. */
    public static UnaryOperator<History> namedFields(String role) {
        return history -> changed(history, op -> {
            if (!op.isOk(role) || !(op.value() instanceof Map<?, ?> object)) {
                return op;
            }
            Map<Keyword, @Nullable Object> fields = new LinkedHashMap<>();
            object.forEach((name, field) -> fields.put(Keyword.of(JsonValues.name(name)), field));
            return op.withValue(fields);
        });
    }

    /**
     * A node that responds with nothing, or with null or an empty string as the leader, knows no leader. Needs
     * {@link #namedFields}.
     */
    public static History withoutUnknownLeaders(History history) {
        return changed(history, op -> {
            Object leader = Edn.at(op.value(), "leader");
            boolean hasField = op.value() instanceof Map<?, ?> fields && fields.containsKey(Keyword.of("leader"));
            boolean isUnknown = JsonValues.isEmpty(op.value()) || hasField && (leader == null || leader.equals(""));
            return op.isOk("leader") && isUnknown ? withType(op, OpType.FAIL) : op;
        });
    }

    /** JSON has no keywords, so the operation {@code ["r", 1, null]} of a transaction stands for {@code [:r 1 nil]}. */
    public static History microOps(History history) {
        return changed(
                history,
                op -> op.value() instanceof List<?> operations
                        ? op.withValue(operations.stream().map(Views::microOp).toList())
                        : op);
    }

    private static @Nullable Object microOp(@Nullable Object operation) {
        if (!(operation instanceof List<?> parts) || !(Edn.at(parts, 0) instanceof String function)) {
            return operation;
        }
        List<@Nullable Object> renamed = new ArrayList<>(parts);
        renamed.set(0, Keyword.of(function));
        return renamed;
    }

    /** Applies a view to the values of a history whose ops have the form {@code [key value]}. */
    static History belowKeys(History history, UnaryOperator<History> view) {
        return changed(view.apply(IndependentChecker.withoutKeys(history).withClientsOf(history)), op -> {
            Object key = IndependentChecker.pair(history.ops().get(op.index())).get(0);
            return op.withValue(Arrays.<@Nullable Object>asList(key, op.value()));
        });
    }

    /** Changes the ops of clients. A history can be huge, so it is copied only if an op changes. */
    @SuppressWarnings("ReferenceEquality") // A change returns its argument to say that the op stays as it is.
    static History changed(History history, UnaryOperator<Op> change) {
        if (history.clientOps().allMatch(op -> change.apply(op) == op)) {
            return history;
        }
        return new History(history.ops().stream()
                        .map(op -> op.isClient() ? change.apply(op) : op)
                        .toList())
                .withClientsOf(history);
    }

    private static Op withValue(Op op, @Nullable Object value) {
        return Objects.equals(value, op.value()) ? op : op.withValue(value);
    }

    static Op withType(Op op, OpType type) {
        return new Op(op.index(), op.timeNanos(), type, op.process(), op.f(), op.value(), op.extra());
    }
}
