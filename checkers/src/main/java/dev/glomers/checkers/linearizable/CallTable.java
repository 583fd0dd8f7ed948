package dev.glomers.checkers.linearizable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The calls of a history as arrays. Determinate calls are numbered in the order of their returns. Each has a slot that
 * no other call uses while the call is open. Indeterminate calls are grouped by equal ops. Times are renumbered: even
 * numbers for beginnings and odd ones for ends, so that at the same time the beginnings come first.
 */
final class CallTable<O> {
    private final List<Call<O>> calls;
    private final Map<O, Integer> ops = new LinkedHashMap<>();
    /** For each determinate call its position in the list. */
    final int[] indexes;

    final int[] invoked;
    final int[] returned;
    /** The number of the op of a determinate call, or of a group, which are numbered after these. */
    final int[] op;

    final int[] slot;
    /** The determinate calls in the order of their invocations. */
    final int[] byInvocation;

    final int slots;
    final List<Group> groups;

    /**
     * Indeterminate calls of equal ops: the op's number, their positions in the list, in the order of invocations, and
     * when they began.
     */
    record Group(int op, int[] indexes, int[] invoked) {
        int size() {
            return indexes.length;
        }
    }

    CallTable(List<Call<O>> calls) {
        this.calls = calls;
        long[] moments = moments(calls);
        int[] all = IntStream.range(0, calls.size()).toArray();
        indexes = ordered(
                Arrays.stream(all).filter(i -> calls.get(i).isDeterminate()).toArray(),
                i -> time(moments, calls.get(i).returned()));
        int size = indexes.length;
        invoked = new int[size];
        returned = new int[size];
        int[] known = new int[size];
        for (int i = 0; i < size; i++) {
            Call<O> call = calls.get(indexes[i]);
            invoked[i] = time(moments, call.invoked());
            returned[i] = time(moments, call.returned()) + 1;
            known[i] = number(call.op());
        }
        byInvocation = ordered(IntStream.range(0, size).toArray(), i -> invoked[i]);
        slot = new int[size];
        slots = assignSlots();
        groups = group(moments);
        op = IntStream.concat(Arrays.stream(known), groups.stream().mapToInt(Group::op))
                .toArray();
    }

    /** All times at which a call begins or ends, in order. */
    private static long[] moments(List<? extends Call<?>> calls) {
        long[] moments = new long[2 * calls.size()];
        int size = 0;
        for (Call<?> call : calls) {
            moments[size++] = call.invoked();
            if (call.isDeterminate()) {
                moments[size++] = call.returned();
            }
        }
        return Arrays.stream(moments, 0, size).sorted().distinct().toArray();
    }

    /** The even number of a time. */
    private static int time(long[] moments, long moment) {
        return 2 * Arrays.binarySearch(moments, moment);
    }

    /** Sorts the numbers by time; equal times keep their order. */
    private static int[] ordered(int[] numbers, IntUnaryOperator time) {
        long[] keys = new long[numbers.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = (long) time.applyAsInt(numbers[i]) << Integer.SIZE | i;
        }
        Arrays.sort(keys);
        return Arrays.stream(keys).mapToInt(key -> numbers[(int) key]).toArray();
    }

    private int number(O each) {
        return ops.computeIfAbsent(each, added -> ops.size());
    }

    private int assignSlots() {
        BitSet taken = new BitSet();
        int highest = 0;
        int begun = 0;
        for (int i = 0; i < indexes.length; i++) {
            while (begun < indexes.length && invoked[byInvocation[begun]] < returned[i]) {
                int free = taken.nextClearBit(0);
                taken.set(free);
                slot[byInvocation[begun++]] = free;
                highest = Math.max(highest, free + 1);
            }
            taken.clear(slot[i]);
        }
        return highest;
    }

    private List<Group> group(long[] moments) {
        Map<O, List<Integer>> equal = new LinkedHashMap<>();
        int[] indeterminate = IntStream.range(0, calls.size())
                .filter(i -> !calls.get(i).isDeterminate())
                .toArray();
        for (int i : ordered(indeterminate, i -> time(moments, calls.get(i).invoked()))) {
            equal.computeIfAbsent(calls.get(i).op(), o -> new ArrayList<>()).add(i);
        }
        List<Group> all = new ArrayList<>();
        equal.forEach((each, members) -> {
            int[] where = members.stream().mapToInt(i -> i).toArray();
            int[] when = members.stream()
                    .mapToInt(i -> time(moments, calls.get(i).invoked()))
                    .toArray();
            all.add(new Group(number(each), where, when));
        });
        return all;
    }

    int total() {
        return calls.size();
    }

    /** The positions of the calls of these moves. */
    List<Integer> order(int[] moves) {
        int[] used = new int[groups.size()];
        return Arrays.stream(moves)
                .map(move -> move < size()
                        ? indexes[move]
                        : groups.get(move - size()).indexes()[used[move - size()]++])
                .boxed()
                .toList();
    }

    /** The number of determinate calls. */
    int size() {
        return indexes.length;
    }

    List<O> ops() {
        return List.copyOf(ops.keySet());
    }
}
