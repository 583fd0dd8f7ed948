package dev.glomers.bench.workload.generator;

import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.BitSet;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The threads of a test with their current processes. Clients are threads 0 to n - 1, the nemesis is thread n.
 * Immutable.
 *
 * <p>A thread runs one op at a time. After an op with an unknown result, it continues as another process, n higher.
 */
public final class Threads {
    private final int clients;
    /** The first of these threads, and the one after the last. */
    private final int from;

    private final int to;
    /**
     * The free threads of the test, also those that are not among these. Never changed, since many objects share it.
     */
    private final BitSet free;

    private final int[] processes;
    /** The start of the search for a free thread, so that they take turns. */
    private final int cursor;

    private Threads(int clients, int from, int to, BitSet free, int[] processes, int cursor) {
        this.clients = clients;
        this.from = from;
        this.to = to;
        this.free = free;
        this.processes = processes;
        this.cursor = cursor;
    }

    /** A number of clients and a nemesis, all free. */
    public static Threads of(int clients) {
        BitSet free = new BitSet();
        free.set(0, clients + 1);
        int[] processes = new int[clients + 1];
        Arrays.setAll(processes, thread -> thread == clients ? Op.NEMESIS : thread);
        return new Threads(clients, 0, clients + 1, free, processes, 0);
    }

    public Threads onlyClients() {
        return between(0, clients);
    }

    public Threads onlyNemesis() {
        return only(clients);
    }

    public Threads only(int thread) {
        return between(thread, thread + 1);
    }

    /** The threads in a range; its end is exclusive. */
    public Threads between(int min, int end) {
        int begin = Math.max(from, min);
        return new Threads(clients, begin, Math.max(begin, Math.min(to, end)), free, processes, cursor);
    }

    /** Treats the clients for which the condition holds as busy. Whose turn it is does not change. */
    Threads sparing(IntPredicate isSpared) {
        BitSet left = free;
        for (int client = from; client < Math.min(to, clients); client++) {
            if (isSpared.test(client)) {
                left = (BitSet) left.clone();
                left.clear(client);
            }
        }
        return new Threads(clients, from, to, left, processes, cursor);
    }

    public boolean allFree() {
        return free.nextClearBit(from) >= to;
    }

    public boolean has(int thread) {
        return thread >= from && thread < to;
    }

    public int size() {
        return to - from;
    }

    /** These processes with those of all threads, free or busy. */
    public SortedSet<Integer> processesWith(SortedSet<Integer> known) {
        SortedSet<Integer> all = known;
        for (int thread = from; thread < to; thread++) {
            if (!all.contains(processes[thread])) {
                all = new TreeSet<>(all);
                all.add(processes[thread]);
            }
        }
        return all;
    }

    public int[] free() {
        return IntStream.range(from, to).filter(free::get).toArray();
    }

    /** The process for the next op; threads take turns. Empty if all are busy. */
    public OptionalInt nextFreeProcess() {
        int next = free.nextSetBit(Math.max(from, cursor));
        int thread = has(next) ? next : free.nextSetBit(from);
        return has(thread) ? OptionalInt.of(processes[thread]) : OptionalInt.empty();
    }

    /** @throws IllegalArgumentException if there is no such process now */
    public int threadOf(int process) {
        if (process == Op.NEMESIS) {
            return clients;
        }
        int thread = Math.floorMod(process, clients);
        if (processes[thread] != process) {
            throw new IllegalArgumentException(
                    "no process " + process + ": thread " + thread + " is " + processes[thread]);
        }
        return thread;
    }

    public Threads busy(int thread) {
        return with(thread, false, (cursor + 1) % (clients + 1));
    }

    public Threads freed(int thread) {
        return with(thread, true, cursor);
    }

    private Threads with(int thread, boolean isFree, int newCursor) {
        // Unlike clone, this needs no calls into the JVM before the optimizing compiler has run.
        BitSet changed = new BitSet(clients + 1);
        changed.or(free);
        changed.set(thread, isFree);
        return new Threads(clients, from, to, changed, processes, newCursor);
    }

    public Threads replaced(int thread) {
        int[] successors = processes.clone();
        successors[thread] += clients;
        return new Threads(clients, from, to, free, successors, cursor);
    }
}
