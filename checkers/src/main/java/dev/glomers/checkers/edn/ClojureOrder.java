package dev.glomers.checkers.edn;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Clojure's iteration order of sets and maps. Some of Jepsen's results depend on it: which of two messages at an offset
 * comes first, or which eight of fifty errors are shown. It is the same in every run, since Clojure hashes values by
 * content.
 *
 * <p>A set is ordered by the hashes of its elements, five bits at a time from the lowest, like its trie. So is a map,
 * except that one with up to eight entries keeps insertion order.
 *
 * <p>The hash is the 32-bit MurmurHash3 (Austin Appleby, public domain) with seed 0.
 */
public final class ClojureOrder {
    /** A map with more keys than this is in the order of their hashes. */
    public static final int MAX_ARRAY_MAP = 8;

    private static final int BITS = 5;
    private static final int KEYWORD_SALT = 0x9e3779b9;
    private static final int C1 = 0xcc9e2d51;
    private static final int C2 = 0x1b873593;

    private ClojureOrder() {}

    public static <T extends @Nullable Object> List<T> ofSet(Collection<T> elements) {
        return sorted(elements, ClojureOrder::hash);
    }

    /** Sorts the names of the keywords that are the keys of a map. JSON can give them any text. */
    public static List<String> ofKeywordMap(Collection<String> names) {
        return isArrayMap(names.size())
                ? new ArrayList<>(names)
                : sorted(names, name -> symbolHash(name) + KEYWORD_SALT);
    }

    /** The sort is stable, and keys with equal hashes stay in the order of insertion in Clojure too. */
    private static <T extends @Nullable Object> List<T> sorted(Collection<T> elements, ToIntFunction<T> hash) {
        List<T> sorted = new ArrayList<>(elements);
        sorted.sort(Comparator.comparingLong(element -> rankOfHash(hash.applyAsInt(element))));
        return sorted;
    }

    /** Sorts the distinct keys of a map, which come in insertion order. */
    public static <T extends @Nullable Object> List<T> ofMap(Collection<T> keys) {
        return isArrayMap(keys.size()) ? new ArrayList<>(keys) : ofSet(keys);
    }

    /** Whether a map that has grown to this size keeps insertion order. */
    public static boolean isArrayMap(int size) {
        return size <= MAX_ARRAY_MAP;
    }

    /** The position of a value in a set: lower ranks come first. */
    public static long rank(@Nullable Object value) {
        return rankOfHash(hash(value));
    }

    private static long rankOfHash(int hash) {
        long rank = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += BITS) {
            rank = rank << BITS | hash >>> shift & (1 << BITS) - 1;
        }
        return rank;
    }

    /** Clojure's {@code hash}. 0 for tagged values and exact fractions, whose hash is not implemented. */
    static int hash(@Nullable Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return hashOfLong(((Number) value).longValue());
        }
        if (value instanceof String string) {
            return hashOfInt(string.hashCode());
        }
        if (value instanceof Keyword keyword) {
            return symbolHash(keyword.name()) + KEYWORD_SALT;
        }
        if (value instanceof Symbol symbol) {
            return symbolHash(symbol.toString());
        }
        if (value instanceof Double || value instanceof Float) {
            return ((Number) value).doubleValue() == 0 ? 0 : value.hashCode();
        }
        if (value instanceof BigInteger || value instanceof Boolean || value instanceof Character) {
            return value.hashCode();
        }
        if (value instanceof List<?> list) {
            return hashOfSequence(list.stream().mapToInt(ClojureOrder::hash).toArray());
        }
        if (value instanceof Set<?> set) {
            return hashOfSet(set.stream().mapToInt(ClojureOrder::hash));
        }
        return value instanceof Map<?, ?> map
                ? hashOfSet(map.entrySet().stream()
                        .mapToInt(entry -> hashOfSequence(hash(entry.getKey()), hash(entry.getValue()))))
                : 0;
    }

    private static int symbolHash(String name) {
        int slash = name.indexOf('/');
        boolean qualified = slash >= 0 && name.length() > 1;
        String local = qualified ? name.substring(slash + 1) : name;
        int namespace = qualified ? name.substring(0, slash).hashCode() : 0;
        int hash = hashOfChars(local);
        return hash ^ namespace + KEYWORD_SALT + (hash << 6) + (hash >> 2);
    }

    /** Returns 0 for 0, like Clojure. */
    static int hashOfInt(int input) {
        return input == 0 ? 0 : finish(mix(0, input), Integer.BYTES);
    }

    /** Hashes the lower four bytes first. Returns 0 for 0, like Clojure. */
    public static int hashOfLong(long input) {
        return input == 0 ? 0 : finish(mix(mix(0, (int) input), (int) (input >>> Integer.SIZE)), Long.BYTES);
    }

    static int hashOfChars(String input) {
        int hash = 0;
        for (int i = 1; i < input.length(); i += 2) {
            hash = mix(hash, input.charAt(i - 1) | input.charAt(i) << Character.SIZE);
        }
        if (input.length() % 2 == 1) {
            hash ^= scramble(input.charAt(input.length() - 1));
        }
        return finish(hash, Character.BYTES * input.length());
    }

    static int hashOfSequence(int... hashes) {
        return finish(mix(0, Arrays.hashCode(hashes)), hashes.length);
    }

    static int hashOfSet(IntStream hashes) {
        int[] all = hashes.toArray();
        return finish(mix(0, Arrays.stream(all).sum()), all.length);
    }

    private static int mix(int hash, int block) {
        return Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xe6546b64;
    }

    private static int scramble(int block) {
        return Integer.rotateLeft(block * C1, 15) * C2;
    }

    private static int finish(int hash, int length) {
        int h = hash ^ length;
        h = (h ^ h >>> 16) * 0x85ebca6b;
        h = (h ^ h >>> 13) * 0xc2b2ae35;
        return h ^ h >>> 16;
    }
}
