package dev.glomers.bench.support;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Corrects misspelled names. */
public final class Nearest {
    /** A comparison takes the product of the lengths, and a file can have thousands of long and unknown words. */
    private static final long MAX_COMPARED_LETTERS = 200_000;

    private Nearest() {}

    /** The most similar candidate, if one differs in at most a third of the letters. */
    public static Optional<String> to(String word, Collection<String> candidates) {
        int tolerance = Math.max(1, word.length() / 3);
        List<String> ofSimilarLength = candidates.stream()
                .filter(candidate -> Math.abs(word.length() - candidate.length()) <= tolerance)
                .toList();
        if ((long) word.length() * word.length() * ofSimilarLength.size() > MAX_COMPARED_LETTERS) {
            return Optional.empty();
        }
        return ofSimilarLength.stream()
                .filter(candidate -> distance(word, candidate) <= tolerance)
                .min(Comparator.<String>comparingInt(candidate -> distance(word, candidate))
                        // A wrong letter is more likely than an additional one.
                        .thenComparingInt(candidate -> Math.abs(word.length() - candidate.length()))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Suggests the most similar candidate: {@code did you mean node-count?} Empty if there is none. */
    public static String hint(String word, Collection<String> candidates) {
        return to(word, candidates)
                .map(candidate -> "did you mean " + candidate + "?")
                .orElse("");
    }

    /** The number of insertions, deletions, changes and swaps of neighbours, ignoring case. */
    public static int distance(String left, String right) {
        String a = left.toLowerCase(Locale.ROOT);
        String b = right.toLowerCase(Locale.ROOT);
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                cost[i][j] = i == 0 ? j : j == 0 ? i : step(a, b, cost, i, j);
            }
        }
        return cost[a.length()][b.length()];
    }

    private static int step(String a, String b, int[][] cost, int i, int j) {
        boolean same = a.charAt(i - 1) == b.charAt(j - 1);
        int best = Math.min(cost[i - 1][j - 1] + (same ? 0 : 1), Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
        boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
    }
}
