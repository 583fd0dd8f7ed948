package dev.glomers.checkers.linearizable;

/**
 * The possible next calls. A move is a determinate call, by number, or a group of indeterminate calls, numbered after
 * these.
 *
 * <p>Three rules reduce their number. Each skips a move only if another one is kept that allows everything that the
 * skipped one does, in no more moves:
 *
 * <ul>
 *   <li>A possible read is the next move at once. It must come at some time, and never changes anything.
 *   <li>Of equal calls only the one that must return first is tried: exchanging the two keeps the order valid. An
 *       indeterminate call counts as returning last.
 *   <li>Indeterminate calls that change nothing are skipped.
 * </ul>
 */
final class Moves {
    private static final int NONE = -1;

    private final CallTable<?> calls;
    private final Transitions<?, ?> transitions;
    /** For each op the waiting call that must return first. Only valid if the stamp is the latest one. */
    private final int[] urgent;

    private final int[] stamps;
    private int stamp;
    private final int[] offered;

    private int offers;
    private int state;
    private int read = NONE;
    private final int[] moves;
    private int size;

    Moves(CallTable<?> calls, Transitions<?, ?> transitions) {
        this.calls = calls;
        this.transitions = transitions;
        int ops = calls.ops().size();
        urgent = new int[ops];
        stamps = new int[ops];
        offered = new int[ops];
        moves = new int[ops + 1];
    }

    /** Starts a new set of moves. */
    void begin(int from) {
        state = from;
        stamp++;
        offers = 0;
        size = 0;
        read = NONE;
    }

    /** Adds a determinate call that is not in the order and began before the first return of those that aren't. */
    void offer(int call) {
        int op = calls.op[call];
        if (changesNothing(state, op)) {
            read = call;
        }
        if (stamps[op] != stamp) {
            stamps[op] = stamp;
            urgent[op] = call;
            offered[offers++] = op;
        } else if (call < urgent[op]) {
            urgent[op] = call;
        }
    }

    /**
     * Computes the moves from the calls that were offered, and from the indeterminate ones that began before the
     * barrier.
     */
    void complete(Configuration configuration, int barrier) {
        if (read != NONE) {
            moves[size++] = read;
            return;
        }
        for (int i = 0; i < offers; i++) {
            if (transitions.step(state, offered[i]) != Transitions.REFUSED) {
                moves[size++] = urgent[offered[i]];
            }
        }
        for (int i = 0; i < calls.groups.size(); i++) {
            CallTable.Group group = calls.groups.get(i);
            int used = configuration.used(i);
            if (stamps[group.op()] != stamp && used < group.size() && group.invoked()[used] < barrier) {
                int target = transitions.step(state, group.op());
                if (target != Transitions.REFUSED && target != state) {
                    moves[size++] = calls.size() + i;
                }
            }
        }
    }

    int size() {
        return size;
    }

    /** Returns a move. Moves have no particular order. */
    int get(int index) {
        return moves[index];
    }

    /** Whether no other move can be better than this one. */
    boolean isForced(int move, int from) {
        return isDeterminate(move) && changesNothing(from, calls.op[move]);
    }

    /** Whether the op is a possible read that keeps the state. Backwards in time, a read can narrow down the state. */
    private boolean changesNothing(int from, int op) {
        return transitions.isReadOnly(op) && transitions.step(from, op) == from;
    }

    /** Whether the move is a determinate call, not a group. */
    boolean isDeterminate(int move) {
        return move < calls.size();
    }

    void apply(int move, Configuration configuration) {
        configuration.setState(transitions.step(configuration.state(), calls.op[move]));
        if (isDeterminate(move)) {
            configuration.add(move);
        } else {
            configuration.use(move - calls.size());
        }
    }

    /** Undoes the last move. */
    void revert(int move, Configuration configuration, int stateBefore) {
        if (isDeterminate(move)) {
            configuration.remove(move);
        } else {
            configuration.unuse(move - calls.size());
        }
        configuration.setState(stateBefore);
    }
}
