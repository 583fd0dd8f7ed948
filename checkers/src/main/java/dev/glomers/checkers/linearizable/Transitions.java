package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.TupleIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A model whose states and ops have integer ids. It caches each transition, so the model computes it only once. */
final class Transitions<S, O> {
    /** Returned by {@link #step} for an impossible op. */
    static final int REFUSED = -1;

    private final Model<S, O> model;
    private final List<S> states = new ArrayList<>();
    private final Map<S, Integer> numbers = new LinkedHashMap<>();
    private final List<O> ops;
    private final boolean[] readOnly;
    /** For each known step, a tuple of a state and an op, 1 + the next state; 0 if the op is impossible. */
    private final TupleIds steps = new TupleIds();

    /** @param ops without duplicates; numbered from 0 */
    Transitions(Model<S, O> model, List<O> ops) {
        this.model = model;
        this.ops = ops;
        readOnly = new boolean[ops.size()];
        for (int i = 0; i < readOnly.length; i++) {
            readOnly[i] = model.isReadOnly(ops.get(i));
        }
        number(model.initial());
    }

    int initial() {
        return 0;
    }

    S state(int number) {
        return states.get(number);
    }

    boolean isReadOnly(int op) {
        return readOnly[op];
    }

    /** The state after the op, or {@link #REFUSED}. */
    int step(int state, int op) {
        int known = steps.get(state, op);
        if (known == TupleIds.NONE) {
            int next =
                    model.step(states.get(state), ops.get(op)).map(this::number).orElse(REFUSED);
            known = steps.put(state, op, next + 1);
        }
        return known - 1;
    }

    /** The number of known states. */
    int states() {
        return states.size();
    }

    int number(S state) {
        return numbers.computeIfAbsent(state, added -> {
            states.add(added);
            return states.size() - 1;
        });
    }
}
