package dev.glomers.checkers;

/**
 * Assigns consecutive ids to tuples of non-negative numbers. It is a hash table of primitives, because a history has
 * millions of tuples.
 */
public final class TupleIds {
    /** Returned for a tuple without a number. */
    public static final int NONE = -1;

    /** Tuples that differ only in their last bits are neighbours in the table. */
    private static final int NEAR_BITS = 3;

    private static final int FREE = 0;

    private long[] tuples = new long[64];
    /** For each slot of the table the tuple's number plus 1, or FREE. */
    private int[] numbers = new int[64];

    private int size;

    /** Returns the tuple's number. New tuples get the next one. */
    public int add(int first, int second) {
        int number = get(first, second);
        return number == NONE ? put(first, second, size) : number;
    }

    /** Adds a new tuple with a number of the caller's choice, and returns that. */
    public int put(int first, int second, int number) {
        long tuple = tuple(first, second);
        int slot = slot(tuple);
        tuples[slot] = tuple;
        numbers[slot] = number + 1;
        size++;
        if (3L * size > 2L * tuples.length) {
            grow();
        }
        return number;
    }

    /** The tuple's number; NONE if it was not added, also for negative numbers. */
    public int get(int first, int second) {
        return first < 0 || second < 0 ? NONE : numbers[slot(tuple(first, second))] - 1;
    }

    public int size() {
        return size;
    }

    private static long tuple(int first, int second) {
        return (long) first << Integer.SIZE | second;
    }

    private int slot(long tuple) {
        int mask = tuples.length - 1;
        int hash = (int) ((tuple >>> NEAR_BITS) * 0x9E3779B97F4A7C15L >>> Integer.SIZE);
        int slot = (hash << NEAR_BITS | (int) tuple & (1 << NEAR_BITS) - 1) & mask;
        while (numbers[slot] != FREE && tuples[slot] != tuple) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldTuples = tuples;
        int[] oldNumbers = numbers;
        tuples = new long[2 * oldTuples.length];
        numbers = new int[2 * oldTuples.length];
        for (int i = 0; i < oldTuples.length; i++) {
            if (oldNumbers[i] != FREE) {
                int slot = slot(oldTuples[i]);
                tuples[slot] = oldTuples[i];
                numbers[slot] = oldNumbers[i];
            }
        }
    }
}
