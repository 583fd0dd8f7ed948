package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.edn.Edn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives one of the {@link Models} another initial state, as the argument of Knossos's {@code (cas-register 0)} does.
 */
final class InitialStates {
    private InitialStates() {}

    /**
     * @param value the initial state as a read would return it; null for the model's own initial state
     * @throws IllegalArgumentException if the model has no state of this type
     */
    static <S, O> Model<S, O> startingAt(Model<S, O> model, @Nullable Object value) {
        if (value == null) {
            return model;
        }
        @SuppressWarnings("unchecked") // The state has the type of the model's own initial state.
        S initial = (S) state(model.initial(), value);
        return model instanceof ReversibleModel<S, O> reversible
                ? new StartedReversible<>(reversible, initial)
                : new Started<>(model, initial);
    }

    /** The model that {@link #startingAt} was given. */
    static Model<?, ?> base(Model<?, ?> model) {
        if (model instanceof StartedReversible<?, ?> started) {
            return started.model;
        }
        return model instanceof Started<?, ?> started ? started.model : model;
    }

    private static Object state(Object usual, Object value) {
        if (usual instanceof CasRegister) {
            return new CasRegister(value);
        } else if (usual instanceof String) {
            // The model of a text compares values by their text, too.
            return String.valueOf(value);
        } else if (usual instanceof Set) {
            return new LinkedHashSet<>((Collection<?>) as(Collection.class, value, "a list of elements"));
        } else if (usual instanceof List) {
            return new ArrayList<>((Collection<?>) as(Collection.class, value, "a list of elements"));
        } else if (usual instanceof Map) {
            return new LinkedHashMap<>((Map<?, ?>) as(Map.class, value, "a map"));
        } else if (usual instanceof Boolean) {
            return as(Boolean.class, value, "true (held) or false (free)");
        }
        return as(Long.class, value, "an integer");
    }

    private static <T> T as(Class<T> type, Object value, String expected) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "expected " + expected + " as the initial value of this model, found " + Edn.write(value));
        }
        return type.cast(value);
    }

    private record Started<S, O>(Model<S, O> model, S initial) implements Model<S, O> {
        @Override
        public Optional<S> step(S state, O op) {
            return model.step(state, op);
        }

        @Override
        public boolean isReadOnly(O op) {
            return model.isReadOnly(op);
        }
    }

    private record StartedReversible<S, O>(ReversibleModel<S, O> model, S initial) implements ReversibleModel<S, O> {
        @Override
        public Optional<S> step(S state, O op) {
            return model.step(state, op);
        }

        @Override
        public boolean isReadOnly(O op) {
            return model.isReadOnly(op);
        }

        @Override
        public States<S> before(O op, States<S> after) {
            return model.before(op, after);
        }
    }
}
