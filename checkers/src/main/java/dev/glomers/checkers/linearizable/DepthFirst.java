package dev.glomers.checkers.linearizable;

import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Wing and Gong's algorithm with Lowe's memoization. It finds an order fast; {@link LevelByLevel} shows better where
 * all orders fail.
 */
final class DepthFirst<S> {
    private static final int NOTHING = -1;
    /** Means that no move was tried yet. This is lower than all moves. */
    private static final int START = -1;

    private final CallTable<?> calls;
    private final Transitions<S, ?> transitions;
    private final Moves moves;
    private final Configuration now;
    private final UnplacedCalls unplaced;
    private final @Nullable StateRequirements requirements;
    private final MoveOrder moveOrder;
    private final int[] path;
    private final int[] statesBefore;
    private ExploredConfigurations explored;
    private int depth;
    /** The number of moves that are final. */
    private int settled;

    enum Ending {
        /** There is an order. {@link #path} and {@link #stateBefore} describe it. */
        FOUND,
        /** There is no order. */
        EXHAUSTED,
        /** The budget was spent. */
        GIVEN_UP
    }

    /** @param requirements the needs of the calls, to detect dead ends earlier; null if unknown */
    DepthFirst(
            CallTable<?> calls,
            Transitions<S, ?> transitions,
            @Nullable StateRequirements requirements,
            MoveOrder moveOrder) {
        this.calls = calls;
        this.transitions = transitions;
        this.requirements = requirements;
        this.moveOrder = moveOrder;
        moves = new Moves(calls, transitions);
        now = new Configuration(calls);
        now.setState(transitions.initial());
        explored = now.explored();
        unplaced = new UnplacedCalls(calls.byInvocation);
        path = new int[calls.total()];
        statesBefore = new int[calls.total()];
    }

    /** @param isEnd whether an order may end in a state */
    Ending run(Budget budget, Predicate<S> isEnd) {
        explored.add(now.words);
        budget.spend(1);
        if (requirements != null && requirements.isHopeless(now.state())) {
            return Ending.EXHAUSTED;
        }
        int tried = START;
        while (now.base() < calls.size() || !isEnd.test(transitions.state(now.state()))) {
            if (budget.isOver()) {
                return Ending.GIVEN_UP;
            }
            if (moveOrder.isStuck(now.base())) {
                retreat();
                tried = START;
            }
            int move = now.base() < calls.size() ? next(tried) : NOTHING;
            if (move != NOTHING && advance(move)) {
                budget.spend(1);
                tried = START;
            } else {
                tried = backtrack();
                if (tried == NOTHING) {
                    return moveOrder.isFirst() ? Ending.EXHAUSTED : Ending.GIVEN_UP;
                }
            }
        }
        return Ending.FOUND;
    }

    int[] path() {
        return Arrays.copyOf(path, depth);
    }

    /** The state before the move at this position, or the final state. */
    S stateBefore(int index) {
        return transitions.state(index == depth ? now.state() : statesBefore[index]);
    }

    /** The next possible move after the one tried last; {@link #NOTHING} if there is none. */
    private int next(int tried) {
        int barrier = calls.returned[now.base()];
        moves.begin(now.state());
        for (int call = unplaced.first(0);
                call != unplaced.end(0) && calls.invoked[call] < barrier;
                call = unplaced.next(call)) {
            moves.offer(call);
        }
        moves.complete(now, barrier);
        long last = tried == START ? START : moveOrder.rank(tried, now);
        long lowest = Long.MAX_VALUE;
        int next = NOTHING;
        for (int i = 0; i < moves.size(); i++) {
            long rank = moveOrder.rank(moves.get(i), now);
            if (rank > last && rank < lowest) {
                lowest = rank;
                next = moves.get(i);
            }
        }
        return next;
    }

    /** Makes the move. Returns false if the new configuration was tried before or is a dead end. */
    private boolean advance(int move) {
        path[depth] = move;
        statesBefore[depth++] = now.state();
        if (moves.isDeterminate(move)) {
            unplaced.remove(move);
        }
        moves.apply(move, now);
        boolean isOpen = requirements == null || requirements.assign(move, statesBefore[depth - 1], now.state());
        if (!isOpen || !explored.add(now.words)) {
            return false;
        }
        if (requirements != null && requirements.isSettled()) {
            settled = depth;
        }
        return true;
    }

    /** Undoes moves up to one that had alternatives, and returns that one; {@link #NOTHING} if there is none. */
    private int backtrack() {
        while (depth > settled) {
            int move = takeBack();
            if (!moves.isForced(move, now.state())) {
                return move;
            }
        }
        return NOTHING;
    }

    private int takeBack() {
        int move = path[--depth];
        if (requirements != null) {
            requirements.remove(move, now.state());
        }
        moves.revert(move, now, statesBefore[depth]);
        if (moves.isDeterminate(move)) {
            unplaced.restore(move);
        }
        return move;
    }

    /** Undoes some moves and forgets what was tried, to try another way. */
    private void retreat() {
        int target = Math.max(settled, depth - moveOrder.retreat());
        while (depth > target) {
            takeBack();
        }
        explored = now.explored();
    }
}
