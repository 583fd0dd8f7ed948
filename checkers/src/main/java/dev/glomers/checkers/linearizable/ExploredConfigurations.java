package dev.glomers.checkers.linearizable;

import java.util.Arrays;

/**
 * The configurations that were tried, as equally long arrays: words that identify them, and then packed counts, where
 * lower is better.
 */
final class ExploredConfigurations {
    private static final int NONE = -1;

    private final int width;
    private final int exact;
    /** The bit above each count. */
    private final long[] guards;

    private long[] entries;
    /** For each entry the next one with the same hash. */
    private int[] chain;

    private int[] heads;
    private int size;

    /**
     * @param exact the number of words that must be equal
     * @param guards for each word of counts, the highest bit of each count, which is never set in a configuration
     */
    ExploredConfigurations(int exact, long[] guards) {
        this.exact = exact;
        this.width = exact + guards.length;
        this.guards = guards;
        entries = new long[8 * width];
        chain = new int[8];
        heads = new int[16];
        Arrays.fill(heads, NONE);
    }

    int size() {
        return size;
    }

    /** Adds the configuration, unless the set has an equal one or one that only differs by lower counts. */
    boolean add(long[] configuration) {
        int hash = (int) hash(configuration, 0);
        if (isCovered(configuration, hash, NONE)) {
            return false;
        }
        if (size == chain.length) {
            grow();
        }
        System.arraycopy(configuration, 0, entries, size * width, width);
        link(size, hash);
        size++;
        return true;
    }

    /** Whether another configuration only differs by lower counts. */
    boolean isCovered(int index) {
        long[] configuration = get(index);
        return isCovered(configuration, (int) hash(configuration, 0), index);
    }

    private boolean isCovered(long[] configuration, int hash, int except) {
        for (int i = heads[hash & (heads.length - 1)]; i != NONE; i = chain[i]) {
            if (i != except && covers(i * width, configuration)) {
                return true;
            }
        }
        return false;
    }

    /** The nth configuration that was added, from 0. */
    long[] get(int index) {
        return Arrays.copyOfRange(entries, index * width, (index + 1) * width);
    }

    private boolean covers(int entry, long[] configuration) {
        if (!Arrays.equals(entries, entry, entry + exact, configuration, 0, exact)) {
            return false;
        }
        for (int i = exact; i < width; i++) {
            long guard = guards[i - exact];
            // Compares all counts of a word at once: a guard bit stays set if the count below it is not exceeded.
            if ((((configuration[i] | guard) - entries[entry + i]) & guard) != guard) {
                return false;
            }
        }
        return true;
    }

    private void grow() {
        entries = Arrays.copyOf(entries, entries.length * 2);
        chain = Arrays.copyOf(chain, chain.length * 2);
        heads = new int[heads.length * 2];
        Arrays.fill(heads, NONE);
        for (int i = 0; i < size; i++) {
            link(i, (int) hash(entries, i * width));
        }
    }

    private void link(int entry, int hash) {
        int head = hash & (heads.length - 1);
        chain[entry] = heads[head];
        heads[head] = entry;
    }

    private long hash(long[] words, int from) {
        long hash = 0;
        for (int i = 0; i < exact; i++) {
            hash = mix(hash ^ words[from + i]);
        }
        return hash;
    }

    /** Mixes the bits of a number (the finalizer of SplitMix64). */
    static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
