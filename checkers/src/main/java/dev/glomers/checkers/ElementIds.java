package dev.glomers.checkers;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers elements from 0 in the order in which they are added. Nearly all elements are small integers or null, and
 * checks look up each element of each read, so these use an array instead of a hash table.
 */
public final class ElementIds {
    private static final int MAX_DIRECT = 1 << 24;
    /** Returned for an element without a number. */
    public static final int NONE = -1;

    private final Map<@Nullable Object, Integer> others = new LinkedHashMap<>();
    private int size;
    /** For null, 0, 1 and so on the number plus 1. */
    private int[] direct = new int[1 << 10];

    /** Returns the element's number. New elements get the next one. */
    public int add(@Nullable Object element) {
        int number = get(element);
        if (number != NONE) {
            return number;
        }
        int slot = slot(element);
        if (slot == NONE) {
            others.put(element, size);
        } else {
            if (slot >= direct.length) {
                direct = Arrays.copyOf(direct, Math.max(2 * direct.length, slot + 1));
            }
            direct[slot] = size + 1;
        }
        return size++;
    }

    public int get(@Nullable Object element) {
        int slot = slot(element);
        if (slot == NONE) {
            return others.getOrDefault(element, NONE);
        }
        return slot < direct.length ? direct[slot] - 1 : NONE;
    }

    private static int slot(@Nullable Object element) {
        if (element instanceof Long value && value >= 0 && value < MAX_DIRECT) {
            return value.intValue() + 1;
        }
        return element == null ? 0 : NONE;
    }
}
