package dev.glomers.checkers.linearizable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows all orders at once, from return to return, like Lowe's just-in-time linearization. A level contains the
 * configurations with the same base. Within a level, configurations that used fewer indeterminate calls come first, so
 * that the search never follows one that another one covers. This search is good at proving that there is no order, and
 * at showing where all orders fail.
 */
final class LevelByLevel<S> {
    private static final int NONE = -1;
    private static final int MAX_REACHED = 10;

    private final CallTable<?> calls;
    private final Transitions<S, ?> transitions;
    private final Moves moves;
    private final Configuration now;
    private final TreeMap<Integer, Level> levels = new TreeMap<>();
    /** The calls that were open when the base returned, including the base. */
    private final List<Integer> open = new ArrayList<>();

    private int begun;
    /** For each configuration the previous one, and the move from there. */
    private int[] parents = new int[64];

    private int[] lastMoves = new int[64];
    private int size;

    LevelByLevel(CallTable<?> calls, Transitions<S, ?> transitions) {
        this.calls = calls;
        this.transitions = transitions;
        moves = new Moves(calls, transitions);
        now = new Configuration(calls);
        now.setState(transitions.initial());
    }

    Outcome<S> run(Budget budget) {
        add(NONE, NONE, 0, true);
        Level level;
        int base;
        do {
            Map.Entry<Integer, Level> first = levels.firstEntry();
            base = first.getKey();
            level = first.getValue();
            if (base == calls.size()) {
                Level.Entry end = Objects.requireNonNull(level.next());
                now.load(level.words(end));
                return new Outcome.Ok<>(transitions.state(now.state()), calls.order(path(end.node())));
            }
            updateOpen(base);
            for (Level.Entry entry = level.next(); entry != null; entry = level.next()) {
                if (budget.isOver()) {
                    return new Outcome.Unknown<>(size);
                }
                int before = size;
                follow(level, entry, base);
                budget.spend(size - before);
            }
            levels.remove(base);
        } while (!levels.isEmpty());
        return illegal(level, base);
    }

    private void updateOpen(int base) {
        open.removeIf(call -> call < base);
        int[] byInvocation = calls.byInvocation;
        while (begun < byInvocation.length && calls.invoked[byInvocation[begun]] < calls.returned[base]) {
            int call = byInvocation[begun++];
            if (call >= base) {
                open.add(call);
            }
        }
    }

    private void follow(Level level, Level.Entry entry, int base) {
        now.load(level.words(entry));
        int state = now.state();
        int barrier = calls.returned[base];
        moves.begin(state);
        for (int call : open) {
            if (!now.contains(call)) {
                moves.offer(call);
            }
        }
        moves.complete(now, barrier);
        for (int i = 0; i < moves.size(); i++) {
            int move = moves.get(i);
            moves.apply(move, now);
            add(entry.node(), move, entry.used() + (moves.isDeterminate(move) ? 0 : 1), now.base() > base);
            moves.revert(move, now, state);
        }
    }

    private void add(int parent, int move, int used, boolean arrives) {
        Level level = levels.computeIfAbsent(now.base(), base -> new Level(now.explored()));
        if (level.add(now.words, size, used, arrives)) {
            if (size == parents.length) {
                parents = Arrays.copyOf(parents, size * 2);
                lastMoves = Arrays.copyOf(lastMoves, size * 2);
            }
            parents[size] = parent;
            lastMoves[size++] = move;
        }
    }

    private int[] path(int node) {
        int length = 0;
        for (int i = node; parents[i] != NONE; i = parents[i]) {
            length++;
        }
        int[] path = new int[length];
        for (int i = node; parents[i] != NONE; i = parents[i]) {
            path[--length] = lastMoves[i];
        }
        return path;
    }

    private Outcome<S> illegal(Level last, int base) {
        List<Outcome.Reached<S>> reached = new ArrayList<>();
        for (Level.Entry entry : last.arrivals(MAX_REACHED)) {
            now.load(last.words(entry));
            int move = lastMoves[entry.node()];
            reached.add(new Outcome.Reached<>(
                    transitions.state(now.state()),
                    move == NONE ? OptionalInt.empty() : OptionalInt.of(calls.indexes[move]),
                    pending(base)));
        }
        return new Outcome.Illegal<>(calls.indexes[base], reached);
    }

    /** The positions of the calls that began before the base returned and are not in the order. */
    private List<Integer> pending(int base) {
        List<Integer> indexes = new ArrayList<>();
        for (int call : open) {
            if (!now.contains(call)) {
                indexes.add(calls.indexes[call]);
            }
        }
        for (int i = 0; i < calls.groups.size(); i++) {
            CallTable.Group group = calls.groups.get(i);
            for (int j = now.used(i); j < group.size() && group.invoked()[j] < calls.returned[base]; j++) {
                indexes.add(group.indexes()[j]);
            }
        }
        return indexes.stream().sorted().toList();
    }

    /** The configurations with the same base. Those that used fewer indeterminate calls come first. */
    private static final class Level {
        private final ExploredConfigurations explored;
        private final PriorityQueue<Entry> waiting =
                new PriorityQueue<>(Comparator.comparing(Entry::used).thenComparing(Entry::index));
        private final List<Entry> arrived = new ArrayList<>();

        /**
         * A configuration: its position in {@link #explored}, its number in all levels, and how many indeterminate
         * calls it used.
         */
        record Entry(int index, int node, int used) {}

        Level(ExploredConfigurations explored) {
            this.explored = explored;
        }

        /** Adds a configuration, which may arrive from another level, unless another one covers it. */
        boolean add(long[] words, int node, int used, boolean arrives) {
            if (!explored.add(words)) {
                return false;
            }
            Entry entry = new Entry(explored.size() - 1, node, used);
            waiting.add(entry);
            if (arrives) {
                arrived.add(entry);
            }
            return true;
        }

        /** The next configuration to follow, which no other one covers. Null if there is none. */
        @Nullable
        Entry next() {
            Entry entry = waiting.poll();
            while (entry != null && explored.isCovered(entry.index())) {
                entry = waiting.poll();
            }
            return entry;
        }

        long[] words(Entry entry) {
            return explored.get(entry.index());
        }

        /** The configurations that came from other levels. */
        List<Entry> arrivals(int limit) {
            return arrived.stream()
                    .filter(entry -> !explored.isCovered(entry.index()))
                    .sorted(Comparator.comparing(Entry::used).thenComparing(Entry::index))
                    .limit(limit)
                    .toList();
        }
    }
}
