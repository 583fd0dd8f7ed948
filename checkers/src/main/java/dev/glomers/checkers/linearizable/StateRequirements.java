package dev.glomers.checkers.linearizable;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The states that the remaining calls need, and those that they can produce. Only for objects such as registers, where
 * each op needs one certain state or none, and leads to one certain state. This has two uses:
 *
 * <ul>
 *   <li>The object must not leave a state if a call that needs it must return before another one can restore it.
 *   <li>When no remaining call needs any of the states since some moment, the calls since then can't have a better
 *     position: if the order can't be completed now, no other order from that moment on can be.
 * </ul>
 *
 * <p>If no two writes have the same value, the search never undoes more than the calls that read a value and the one
 * that wrote it. It then takes polynomial time, which Gibbons and Korach ("Testing Shared Memories", 1997) proved to be
 * possible.
 */
final class StateRequirements {
    private static final int NONE = -1;

    private final CallTable<?> calls;
    /** For each op the state that it needs, and the one that it produces, unless it changes nothing. */
    private final int[] needs;

    private final int[] yields;
    /** Whether some ops accept several states, but not all. */
    private final boolean isVague;
    /** For each state the determinate calls that need it, in the order of their returns. */
    private final UnplacedCalls needing;
    /** For each state the determinate calls that produce it, in the order of their invocations. */
    private final UnplacedCalls yielding;
    /** For each state the number of indeterminate calls that produce it, and when the first of them began. */
    private final int[] spare;

    private final int[] spareFrom;
    /** For each state the number of calls that need it, including indeterminate ones. */
    private final int[] wanted;
    /** For each state how often it was entered since the last settled moment. */
    private final int[] entered;
    /** The number of states entered since then that are still needed. */
    private int unsettled;

    private StateRequirements(CallTable<?> calls, int[] needs, int[] yields, boolean isVague, int states) {
        this.calls = calls;
        this.needs = needs;
        this.yields = yields;
        this.isVague = isVague;
        spare = new int[states];
        spareFrom = new int[states];
        Arrays.fill(spareFrom, Integer.MAX_VALUE);
        wanted = new int[states];
        entered = new int[states];
        needing = new UnplacedCalls(IntStream.range(0, calls.size()).toArray(), states, call -> needs[calls.op[call]]);
        yielding = new UnplacedCalls(calls.byInvocation, states, call -> yields[calls.op[call]]);
        for (int call = 0; call < calls.size(); call++) {
            if (needs[calls.op[call]] != NONE) {
                wanted[needs[calls.op[call]]]++;
            }
        }
        for (CallTable.Group group : calls.groups) {
            if (needs[group.op()] != NONE) {
                wanted[needs[group.op()]] += group.size();
            }
            if (yields[group.op()] != NONE) {
                spare[yields[group.op()]] += group.size();
                spareFrom[yields[group.op()]] = Math.min(spareFrom[yields[group.op()]], group.invoked()[0]);
            }
        }
    }

    /** Returns empty if the ops are not of this kind. */
    static <S, O> Optional<StateRequirements> of(
            ReversibleModel<S, O> model, CallTable<O> calls, Transitions<S, O> transitions) {
        int[] needs = new int[calls.ops().size()];
        int[] yields = new int[needs.length];
        boolean isVague = false;
        for (int i = 0; i < needs.length; i++) {
            O op = calls.ops().get(i);
            States<S> before = model.before(op, States.all());
            boolean isCertain = !before.isOpen() && before.named().size() == 1;
            needs[i] = isCertain ? transitions.number(before.named().iterator().next()) : NONE;
            yields[i] = NONE;
            if (transitions.isReadOnly(i)) {
                isVague |= !isCertain && !before.equals(States.all());
            } else if (isCertain) {
                yields[i] = transitions.step(needs[i], i);
            } else {
                int after = before.equals(States.all()) ? transitions.step(transitions.initial(), i) : NONE;
                if (after == NONE
                        || !model.before(op, States.allBut(transitions.state(after)))
                                .isEmpty()) {
                    return Optional.empty();
                }
                yields[i] = after;
            }
        }
        StateRequirements requirements = new StateRequirements(calls, needs, yields, isVague, transitions.states());
        requirements.enter(transitions.initial());
        return Optional.of(requirements);
    }

    /** Whether another state is needed that no call can produce in time. */
    boolean isHopeless(int state) {
        return IntStream.range(0, wanted.length).anyMatch(other -> other != state && isLost(other));
    }

    private boolean isLost(int state) {
        if (needing.isEmpty(state)) {
            return false;
        }
        int deadline = calls.returned[needing.first(state)];
        boolean isSpare = spare[state] > 0 && spareFrom[state] < deadline;
        return !isSpare && (yielding.isEmpty(state) || calls.invoked[yielding.first(state)] > deadline);
    }

    /** Records a move. Returns false if it leaves a state that is still needed and can't be restored in time. */
    boolean assign(int move, int from, int to) {
        boolean isDeterminate = move < calls.size();
        int op = calls.op[move];
        if (needs[op] != NONE) {
            if (isDeterminate) {
                needing.remove(move);
            }
            if (--wanted[needs[op]] == 0 && entered[needs[op]] > 0) {
                unsettled--;
            }
        }
        if (yields[op] != NONE) {
            if (isDeterminate) {
                yielding.remove(move);
            } else {
                spare[to]--;
            }
            enter(to);
        }
        return from == to || !isLost(from);
    }

    /** Undoes the last move. */
    void remove(int move, int to) {
        boolean isDeterminate = move < calls.size();
        int op = calls.op[move];
        if (yields[op] != NONE) {
            if (isDeterminate) {
                yielding.restore(move);
            } else {
                spare[to]++;
            }
            if (--entered[to] == 0 && wanted[to] > 0) {
                unsettled--;
            }
        }
        if (needs[op] != NONE) {
            if (isDeterminate) {
                needing.restore(move);
            }
            if (wanted[needs[op]]++ == 0 && entered[needs[op]] > 0) {
                unsettled++;
            }
        }
    }

    private void enter(int state) {
        if (entered[state]++ == 0 && wanted[state] > 0) {
            unsettled++;
        }
    }

    /** Whether the moves so far never need to be undone. */
    boolean isSettled() {
        return unsettled == 0 && !isVague;
    }
}
