package dev.glomers.bench.sim;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The order in which a map of Clojure 1.12 lists its keys, and in which Maelstrom therefore writes them. A small map keeps
 * the order of insertion. A larger one is a trie over the hashes of its keys, five bits at a time from the lowest ones.
 */
public final class ClojureOrder {
    /** A map with more keys than this is in the order of their hashes. */
    public static final int MAX_ORDERED_KEYS = 8;

    private static final int BITS_PER_LEVEL = 5;
    private static final int GOLDEN_RATIO = 0x9e3779b9;

    private ClojureOrder() {}

    /** The order of a map into which these strings were put. */
    static List<String> ofStrings(Collection<String> keys) {
        return keys.size() <= MAX_ORDERED_KEYS ? List.copyOf(keys) : ofManyStrings(keys);
    }

    /** The order of these strings in any map that is too large to keep the order of insertion. */
    public static List<String> ofManyStrings(Collection<String> keys) {
        return sorted(keys, key -> key.hashCode() == 0 ? 0 : finish(mix(0, key.hashCode()), Integer.BYTES));
    }

    /** The order of a map into which the keywords with these names were put. */
    static List<String> ofKeywords(Collection<String> keys) {
        return keys.size() <= MAX_ORDERED_KEYS ? List.copyOf(keys) : sorted(keys, ClojureOrder::hashOfKeyword);
    }

    private static List<String> sorted(Collection<String> keys, ToIntFunction<String> hash) {
        record Hashed(String key, long position) {}
        // The sort is stable, and keys with equal hashes stay in the order of insertion in Clojure too.
        return keys.stream()
                .map(key -> new Hashed(key, positionInTrie(hash.applyAsInt(key))))
                .sorted(Comparator.comparingLong(Hashed::position))
                .map(Hashed::key)
                .toList();
    }

    private static long positionInTrie(int hash) {
        long position = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += BITS_PER_LEVEL) {
            position = (position << BITS_PER_LEVEL) | ((hash >>> shift) & ((1 << BITS_PER_LEVEL) - 1));
        }
        return position;
    }

    /** What precedes the first slash is the keyword's namespace, which is hashed in another way than its name. */
    private static int hashOfKeyword(String text) {
        int slash = text.equals("/") ? -1 : text.indexOf('/');
        int ofName = hashOfCharacters(text.substring(slash + 1));
        int ofNamespace = slash < 0 ? 0 : text.substring(0, slash).hashCode();
        return (ofName ^ (ofNamespace + GOLDEN_RATIO + (ofName << 6) + (ofName >> 2))) + GOLDEN_RATIO;
    }

    /** MurmurHash3 of the text in UTF-16. */
    private static int hashOfCharacters(String text) {
        int hash = 0;
        for (int i = 1; i < text.length(); i += 2) {
            hash = mix(hash, text.charAt(i - 1) | (text.charAt(i) << Character.SIZE));
        }
        if (text.length() % 2 == 1) {
            hash ^= scramble(text.charAt(text.length() - 1));
        }
        return finish(hash, text.length() * Character.BYTES);
    }

    // These are the three steps of MurmurHash3 with 32 bits, and its constants.

    private static int scramble(int block) {
        return Integer.rotateLeft(block * 0xcc9e2d51, 15) * 0x1b873593;
    }

    private static int mix(int hash, int block) {
        return Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xe6546b64;
    }

    private static int finish(int hash, int bytes) {
        int mixed = hash ^ bytes;
        mixed = (mixed ^ (mixed >>> 16)) * 0x85ebca6b;
        mixed = (mixed ^ (mixed >>> 13)) * 0xc2b2ae35;
        return mixed ^ (mixed >>> 16);
    }
}
