package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Symbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Models of common objects. Their ops are {@link Action}s, with Knossos's names if it has the same object. A null value
 * is unknown and allows everything: a read may have found any state, and a removal may have returned any element.
 */
public final class Models {
    /** Stands for a null that is a value of a register. */
    static final Object NIL = Symbol.of("nil");

    /** The result of a removal that has found a queue or a stack empty. */
    static final Object EMPTY = Symbol.of("empty");

    private Models() {}

    /** {@code read}, {@code write} and {@code cas} of {@code [expected replacement]}; initially empty. */
    public static ReversibleModel<CasRegister, Action> casRegister() {
        return CasRegister.model(action -> RegisterOp.of(action.f(), action.value()));
    }

    /** The same, but a read of null has found the register empty. */
    public static ReversibleModel<CasRegister, Action> register() {
        return CasRegister.model(NIL, Models::withNilAsValue);
    }

    private static RegisterOp withNilAsValue(Action action) {
        if (action.f().equals("cas") && action.value() instanceof List<?> both) {
            return RegisterOp.of(
                    action.f(),
                    both.stream()
                            .map(value -> Objects.requireNonNullElse(value, NIL))
                            .toList());
        }
        return RegisterOp.of(action.f(), Objects.requireNonNullElse(action.value(), NIL));
    }

    /** The op as the model of a register reads it. For {@link #casRegister}, a read of null is always possible. */
    @SuppressWarnings("unchecked") // The caller has seen a register as the initial state, and actions as ops.
    static RegisterOp registerOp(Model<?, ?> register, Action action) {
        boolean isNilUnknown = ((Model<CasRegister, Action>) register)
                .step(new CasRegister(0L), new Action("read", null))
                .isPresent();
        return isNilUnknown ? RegisterOp.of(action.f(), action.value()) : withNilAsValue(action);
    }

    /** An op of {@link #map} as an op on the register with this key. For other keys, it is a read of an unknown value. */
    static RegisterOp registerOpOfMap(@Nullable Object key, Action action) {
        boolean isRemoval = action.f().equals("remove");
        if (!Objects.equals(key, isRemoval ? action.value() : Edn.at(action.value(), 0))) {
            return new RegisterOp.Read(null);
        }
        Object value = isRemoval ? NIL : Objects.requireNonNullElse(Edn.at(action.value(), 1), NIL);
        return action.f().equals("get") ? new RegisterOp.Read(value) : new RegisterOp.Write(value);
    }

    /** Whether the functions of a model mean what this class says. A user's model may give them other meanings. */
    static boolean isBuiltIn(Model<?, ?> model) {
        Model<?, ?> base = InitialStates.base(model);
        return base instanceof Steps || base instanceof FullReadModel || base.initial() instanceof CasRegister;
    }

    /** {@code add} of an integer, which may be negative, and {@code read}; initially 0. */
    public static ReversibleModel<Long, Action> counter() {
        return new FullReadModel<>(
                "add",
                0L,
                (sum, number) -> sum + whole(number),
                (sum, number) -> List.of(sum - whole(number)),
                value -> Optional.of(whole(value)));
    }

    /** {@code add} of an element, and {@code read} of all elements, without duplicates; initially empty. */
    public static ReversibleModel<Set<Object>, Action> set() {
        return new FullReadModel<>(
                "add",
                Set.of(),
                (set, element) -> changed(set, all -> all.add(element)),
                (set, element) ->
                        set.contains(element) ? List.of(set, changed(set, all -> all.remove(element))) : List.of(),
                value -> {
                    Collection<?> shown = collection(value);
                    Set<Object> set = changed(Set.of(), all -> all.addAll(shown));
                    return set.size() == shown.size() ? Optional.of(set) : Optional.empty();
                });
    }

    /** {@code append} of an element, and {@code read} of all elements in order; initially empty. */
    public static ReversibleModel<List<Object>, Action> list() {
        return new FullReadModel<>(
                "append",
                List.of(),
                Models::with,
                (list, element) -> !list.isEmpty() && list.get(list.size() - 1).equals(element)
                        ? List.of(without(list, list.size() - 1))
                        : List.of(),
                value -> Optional.of(new ArrayList<>(collection(value))));
    }

    /** {@code enqueue} of an element, and {@code dequeue} of the oldest one or of the symbol {@code empty}; initially empty. */
    public static Model<List<Object>, Action> fifoQueue() {
        return row("enqueue", "dequeue", true);
    }

    /** {@code push} of an element, and {@code pop} of the newest one or of the symbol {@code empty}; initially empty. */
    public static Model<List<Object>, Action> stack() {
        return row("push", "pop", false);
    }

    private static Model<List<Object>, Action> row(String put, String take, boolean isFirstTaken) {
        return new Steps<>(List.of(), (row, action) -> {
            if (action.f().equals(put)) {
                return Optional.of(with(row, known(action)));
            }
            requireOneOf(action, put, take);
            if (row.isEmpty()) {
                return EMPTY.equals(action.value()) ? Optional.of(row) : Optional.empty();
            }
            int next = isFirstTaken ? 0 : row.size() - 1;
            return action.value() == null || action.value().equals(row.get(next))
                    ? Optional.of(without(row, next))
                    : Optional.empty();
        });
    }

    /** {@code acquire} and {@code release}; initially free. The state is whether it is held. */
    public static Model<Boolean, Action> mutex() {
        return new Steps<>(false, (isHeld, action) -> {
            requireOneOf(action, "acquire", "release");
            return isHeld == action.f().equals("release") ? Optional.of(!isHeld) : Optional.empty();
        });
    }

    /**
     * {@code put} of {@code [key value]}, {@code remove} of a key, and {@code get} with the result {@code [key value]},
     * or {@code [key]} if there was no value. If each op uses only one key, checking the keys separately is faster.
     */
    public static Model<Map<Object, Object>, Action> map() {
        return new Steps<>(Collections.emptyMap(), (map, action) -> {
            requireOneOf(action, "put", "remove", "get");
            if (action.f().equals("remove")) {
                return Optional.of(changed(map, all -> all.remove(known(action))));
            }
            boolean isPut = action.f().equals("put");
            List<Object> entry = parts(known(action), isPut ? 2 : 1, "[key value]");
            if (isPut) {
                return Optional.of(changed(map, all -> all.put(entry.get(0), entry.get(1))));
            }
            Object found = entry.size() == 1 ? null : entry.get(1);
            return Objects.equals(found, map.get(entry.get(0))) ? Optional.of(map) : Optional.empty();
        });
    }

    /** A text with {@code put}, {@code append} and {@code get}; initially empty. */
    public static Model<String, Action> text() {
        return new Steps<>("", (text, action) -> {
            requireOneOf(action, "put", "append", "get");
            if (action.f().equals("get")) {
                return action.value() == null || String.valueOf(action.value()).equals(text)
                        ? Optional.of(text)
                        : Optional.empty();
            }
            return Optional.of((action.f().equals("put") ? "" : text) + known(action));
        });
    }

    /** {@code txn}: an atomic list of {@code [:read key value]} and {@code [:write key value]}; initially empty. */
    public static Model<Map<Object, Object>, Action> multiRegister() {
        return new Steps<>(Collections.emptyMap(), (registers, action) -> {
            requireOneOf(action, "txn");
            Map<Object, Object> now = new LinkedHashMap<>(registers);
            for (Object each : collection(known(action))) {
                RegisterAccess step = RegisterAccess.of(each);
                if (step.isWrite()) {
                    now.put(step.key(), step.value());
                } else if (step.value() != null
                        && !step.value().equals(Objects.requireNonNullElse(now.get(step.key()), NIL))) {
                    return Optional.empty();
                }
            }
            return Optional.of(now);
        });
    }

    private record Steps<S>(S initial, BiFunction<S, Action, Optional<S>> steps) implements Model<S, Action> {
        @Override
        public Optional<S> step(S state, Action action) {
            return steps.apply(state, action);
        }

        @Override
        public boolean isReadOnly(Action action) {
            return action.f().equals("get");
        }
    }

    static void requireOneOf(Action action, String... functions) {
        if (!List.of(functions).contains(action.f())) {
            throw new IllegalArgumentException(
                    "expected one of " + String.join(", ", functions) + " as function, found " + action);
        }
    }

    static Object known(Action action) {
        if (action.value() == null) {
            throw new IllegalArgumentException("expected a value for " + action.f() + ", found none");
        }
        return action.value();
    }

    private static long whole(Object value) {
        if (value instanceof Long || value instanceof Integer) {
            return ((Number) value).longValue();
        }
        throw new IllegalArgumentException("expected an integer, found " + Edn.write(value));
    }

    private static Collection<?> collection(@Nullable Object value) {
        if (value instanceof Collection<?> collection) {
            return collection;
        }
        throw new IllegalArgumentException("expected a list or a set, found " + Edn.write(value));
    }

    private static List<Object> parts(@Nullable Object value, int minSize, String form) {
        if (value instanceof List<?> list && list.size() >= minSize) {
            return new ArrayList<>(list);
        }
        throw new IllegalArgumentException("expected " + form + ", found " + Edn.write(value));
    }

    private static Set<Object> changed(Set<Object> set, Consumer<Set<Object>> change) {
        Set<Object> other = new LinkedHashSet<>(set);
        change.accept(other);
        return Collections.unmodifiableSet(other);
    }

    private static Map<Object, Object> changed(Map<Object, Object> map, Consumer<Map<Object, Object>> change) {
        Map<Object, Object> other = new LinkedHashMap<>(map);
        change.accept(other);
        return Collections.unmodifiableMap(other);
    }

    private static List<Object> with(List<Object> list, Object element) {
        List<Object> longer = new ArrayList<>(list);
        longer.add(element);
        return Collections.unmodifiableList(longer);
    }

    private static List<Object> without(List<Object> list, int index) {
        List<Object> shorter = new ArrayList<>(list);
        shorter.remove(index);
        return Collections.unmodifiableList(shorter);
    }

    /**
     * An object with one kind of change, which is always possible, and {@code read}, which returns the whole state.
     *
     * @param change the name of the change
     * @param apply the state after changing a state with a value
     * @param undo all states from which the change leads to a given one
     * @param shown the state that a read's value represents, if it is a possible one
     */
    private record FullReadModel<S>(
            String change,
            S initial,
            BiFunction<S, Object, S> apply,
            BiFunction<S, Object, Collection<S>> undo,
            Function<Object, Optional<S>> shown)
            implements ReversibleModel<S, Action> {
        @Override
        public Optional<S> step(S state, Action action) {
            if (!isReadOnly(action)) {
                return Optional.of(apply.apply(state, Models.known(action)));
            }
            return action.value() == null || shown.apply(action.value()).equals(Optional.of(state))
                    ? Optional.of(state)
                    : Optional.empty();
        }

        @Override
        public boolean isReadOnly(Action action) {
            Models.requireOneOf(action, change, "read");
            return action.f().equals("read");
        }

        @Override
        public States<S> before(Action action, States<S> after) {
            if (!isReadOnly(action)) {
                return after.before(state -> undo.apply(state, Models.known(action)));
            }
            return action.value() == null
                    ? after
                    : after.and(shown.apply(action.value()).map(States::only).orElse(States.none()));
        }
    }
}
