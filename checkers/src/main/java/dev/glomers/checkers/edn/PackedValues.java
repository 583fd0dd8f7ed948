package dev.glomers.checkers.edn;

import java.math.BigInteger;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values as numbers, because a history has millions of small vectors: as objects, they would take several times
 * the memory, and the garbage collector would copy them again and again.
 *
 * <p>Equal numbers become the same one, as in {@link Edn}. The lowest two bits of a packed value say what the others
 * are: a whole number, the position of a vector, that of an object, or that of a map's keys and values.
 */
public final class PackedValues {
    /** Not a value. */
    public static final int NONE = 3;

    private static final int KIND_BITS = 2;
    private static final int KIND = (1 << KIND_BITS) - 1;
    private static final int WHOLE = 0;
    private static final int VECTOR = 1;
    private static final int OBJECT = 2;
    private static final int MAP = 3;
    private static final int MAX_INDEX = 1 << (Integer.SIZE - KIND_BITS);
    /** The memory of an empty string. */
    private static final int TEXT_BYTES = 48;

    private static final int RECENT_OBJECTS_BITS = 16;
    /** Few, so that the table stays in the processor's cache. */
    private static final int RECENT_VECTORS_BITS = 14;

    private final List<@Nullable Object> objects = new ArrayList<>();
    private long textBytes;
    private int pendingCount;
    /** The vectors: for each its length, and then its elements. */
    private final IntPages vectors = new IntPages();
    /** For recent objects, 1 + their position, by hash: many ops have the same ones. */
    private final int[] recentObjects = new int[1 << RECENT_OBJECTS_BITS];
    /** For recent vectors, 1 + their position, below their hash, which saves most looks at other vectors. */
    private final long[] recentVectors = new long[1 << RECENT_VECTORS_BITS];
    /** The elements of vectors that are not complete yet. */
    private int[] pending = new int[64];

    public PackedValues() {
        // So that no map has the position of NONE.
        vectors.add(0);
    }

    /** The memory of all vectors, maps and strings: an estimate. */
    public long bytes() {
        return (long) Integer.BYTES * vectors.size() + textBytes;
    }

    /** How many different objects there are, about. */
    public int objects() {
        return objects.size();
    }

    /** Keeps a value, and returns it packed. */
    public int add(@Nullable Object value) {
        Object exact = value instanceof BigInteger ? Edn.canonical(value) : value;
        if (exact instanceof Long number && number.intValue() << KIND_BITS >> KIND_BITS == number) {
            return (int) whole(number);
        }
        if (exact instanceof List<?> list && !(exact instanceof EdnList)) {
            list.forEach(element -> addPending(add(element)));
            return vectorOfPending(list.size());
        }
        if (exact instanceof Map<?, ?> map) {
            map.forEach((key, element) -> {
                addPending(add(key));
                addPending(add(element));
            });
            return mapOfPending(2 * map.size());
        }
        return object(exact);
    }

    private int object(@Nullable Object value) {
        int slot = slot(Objects.hashCode(value), RECENT_OBJECTS_BITS);
        int known = recentObjects[slot] - 1;
        if (known < 0 || !areWrittenTheSame(objects.get(known), value)) {
            known = objects.size();
            objects.add(Edn.canonical(value));
            textBytes += value instanceof String text ? TEXT_BYTES + text.length() : 0;
            recentObjects[slot] = known + 1;
        }
        return known << KIND_BITS | OBJECT;
    }

    private static boolean areWrittenTheSame(@Nullable Object known, @Nullable Object value) {
        return known == value
                || (known instanceof Number || known instanceof Keyword || known instanceof String)
                        && known.equals(value);
    }

    private static int slot(int hash, int bits) {
        return hash * 0x9E3779B9 >>> (Integer.SIZE - bits);
    }

    /**
     * A whole number, packed. It may need more bits than an int has: {@link #addPending} then makes an object of it.
     */
    static long whole(long number) {
        return number << KIND_BITS | WHOLE;
    }

    /** The whole number that was packed; -1 if it is something else, or negative. */
    public static long natural(long packed) {
        return (packed & KIND) == WHOLE ? Math.max(packed >> KIND_BITS, -1) : -1;
    }

    void clearPending() {
        pendingCount = 0;
    }

    /** Adds a packed element for the next vectors. */
    void addPending(long element) {
        if (pendingCount == pending.length) {
            pending = Arrays.copyOf(pending, 2 * pendingCount);
        }
        pending[pendingCount++] = small(element);
    }

    /** Packs a large whole number as an object, so that the result is an int. */
    public int small(long packed) {
        return packed == (int) packed ? (int) packed : object(packed >> KIND_BITS);
    }

    /** Makes a vector of the last elements that were added for it. */
    int vectorOfPending(int length) {
        pendingCount -= length;
        int hash = length;
        for (int i = 0; i < length; i++) {
            hash = 31 * hash + pending[pendingCount + i];
        }
        int slot = slot(hash, RECENT_VECTORS_BITS);
        int known = (int) recentVectors[slot] - 1;
        if (known >= 0 && (int) (recentVectors[slot] >> Integer.SIZE) == hash && isPending(known, length)) {
            return known << KIND_BITS | VECTOR;
        }
        int position = vectors.size();
        if (position >= MAX_INDEX) {
            Object[] elements = new Object[length];
            Arrays.setAll(elements, i -> get(pending[pendingCount + i]));
            return object(Collections.unmodifiableList(Arrays.asList(elements)));
        }
        vectors.add(length);
        for (int i = 0; i < length; i++) {
            vectors.add(pending[pendingCount + i]);
        }
        recentVectors[slot] = (long) hash << Integer.SIZE | position + 1;
        return position << KIND_BITS | VECTOR;
    }

    /** Makes a map of the last keys and values that were added for it. */
    int mapOfPending(int length) {
        int vector = vectorOfPending(length);
        return (vector & KIND) == VECTOR
                ? vector - VECTOR + MAP
                : object(map((List<?>) objects.get(vector >>> KIND_BITS)));
    }

    private static Map<?, ?> map(List<?> keysAndValues) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            map.put(keysAndValues.get(i), keysAndValues.get(i + 1));
        }
        return Collections.unmodifiableMap(map);
    }

    private boolean isPending(int known, int length) {
        if (vectors.get(known) != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (vectors.get(known + 1 + i) != pending[pendingCount + i]) {
                return false;
            }
        }
        return true;
    }

    public @Nullable Object get(int packed) {
        return switch (packed & KIND) {
            case WHOLE -> (long) (packed >> KIND_BITS);
            case VECTOR -> new Vector(packed >>> KIND_BITS);
            case MAP -> map(new Vector(packed >>> KIND_BITS));
            default -> objects.get(packed >>> KIND_BITS);
        };
    }

    /** Whether the first list is the beginning of the second one, which is not shorter. */
    public static boolean isBeginning(List<?> shorter, List<?> longer) {
        boolean arePacked =
                shorter instanceof Vector one && longer instanceof Vector other && one.values() == other.values();
        for (int i = 0; i < shorter.size(); i++) {
            boolean isSame = arePacked && ((Vector) shorter).packed(i) == ((Vector) longer).packed(i);
            if (!isSame && !Objects.equals(shorter.get(i), longer.get(i))) {
                return false;
            }
        }
        return true;
    }

    private final class Vector extends AbstractList<@Nullable Object> implements RandomAccess {
        private final int position;

        Vector(int position) {
            this.position = position;
        }

        @Override
        public @Nullable Object get(int index) {
            return PackedValues.this.get(packed(Objects.checkIndex(index, size())));
        }

        private int packed(int index) {
            return vectors.get(position + 1 + index);
        }

        @Override
        public int size() {
            return vectors.get(position);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Vector vector && vector.position == position && vector.values() == values()
                    || super.equals(other);
        }

        private PackedValues values() {
            return PackedValues.this;
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }
    }

    /** A list of ints that grows without copying them. */
    public static final class IntPages {
        private static final int BITS = 12;
        private static final int MASK = (1 << BITS) - 1;

        private int[][] pages = new int[4][];
        private int size;

        public int size() {
            return size;
        }

        public void add(int element) {
            int page = size >>> BITS;
            if ((size & MASK) == 0) {
                if (page == pages.length) {
                    pages = Arrays.copyOf(pages, 2 * page);
                }
                pages[page] = new int[1 << BITS];
            }
            pages[page][size & MASK] = element;
            size = Math.incrementExact(size);
        }

        public int get(int position) {
            return pages[position >>> BITS][position & MASK];
        }
    }
}
