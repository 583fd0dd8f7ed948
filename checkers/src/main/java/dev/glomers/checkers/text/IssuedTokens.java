package dev.glomers.checkers.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The values that services have issued at logins. A hunt collects thousands of them, so they are indexed by the last
 * characters of their anchors, and one pass over a text finds all that it may quote.
 */
final class IssuedTokens {
    /** Older tokens are forgotten. Their tests have long been archived by then. */
    private static final int MAX_TOKENS = 10_000;

    private static final int KEY_LENGTH = 4;
    private static final int BUCKETS = 1 << 16;

    /** The spellings of each value. The oldest value comes first. */
    private final Map<String, List<Spelling>> byValue = new LinkedHashMap<>();

    private final List<List<Spelling>> buckets = new ArrayList<>(Collections.nCopies(BUCKETS, List.of()));

    /** The few spellings whose anchors are too short for the index. */
    private final List<Spelling> unindexed = new ArrayList<>();

    synchronized void add(Secret token) {
        if (byValue.containsKey(token.value())) {
            return;
        }
        List<Spelling> spellings =
                Spelling.of(token).stream().map(Spelling::withLongestAnchor).toList();
        byValue.put(token.value(), spellings);
        spellings.forEach(spelling -> listFor(spelling).add(spelling));
        if (byValue.size() > MAX_TOKENS) {
            Iterator<List<Spelling>> oldest = byValue.values().iterator();
            oldest.next().forEach(spelling -> listFor(spelling).remove(spelling));
            oldest.remove();
        }
    }

    private List<Spelling> listFor(Spelling spelling) {
        String anchor = spelling.anchor();
        if (anchor.length() < KEY_LENGTH) {
            return unindexed;
        }
        int bucket = bucketOf(anchor, anchor.length());
        if (buckets.get(bucket).isEmpty()) {
            buckets.set(bucket, new ArrayList<>());
        }
        return buckets.get(bucket);
    }

    /** The spellings whose anchors are in the text. */
    synchronized Set<Spelling> possibleIn(String text) {
        Set<Spelling> possible = new LinkedHashSet<>();
        for (Spelling spelling : unindexed) {
            if (text.contains(spelling.anchor())) {
                possible.add(spelling);
            }
        }
        for (int end = KEY_LENGTH; end <= text.length(); end++) {
            for (Spelling spelling : buckets.get(bucketOf(text, end))) {
                if (text.startsWith(spelling.anchor(), end - spelling.anchor().length())) {
                    possible.add(spelling);
                }
            }
        }
        return possible;
    }

    /** Hashes the characters before this index. */
    private static int bucketOf(String text, int end) {
        int hash = 0;
        for (int i = end - KEY_LENGTH; i < end; i++) {
            hash = hash * 131 + text.charAt(i);
        }
        return Math.floorMod(hash, BUCKETS);
    }
}
