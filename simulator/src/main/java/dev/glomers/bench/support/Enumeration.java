package dev.glomers.bench.support;

import java.util.List;

/** Joins the items of a list for a sentence. */
public final class Enumeration {
    private Enumeration() {}

    /** All of them: "a", "a and b", "a, b and c". */
    public static String and(List<String> things) {
        return joined(things, " and ");
    }

    /** One of them: "a", "a or b", "a, b or c". */
    public static String or(List<String> things) {
        return joined(things, " or ");
    }

    /** Up to so many of them: "a, b and 3 more". */
    public static String some(List<String> things, int limit) {
        return things.size() > limit
                ? String.join(", ", things.subList(0, limit)) + " and " + (things.size() - limit) + " more"
                : and(things);
    }

    /** For use after "is": "not a", "neither a nor b", "none of a, b and c". */
    public static String none(List<String> things) {
        return switch (things.size()) {
            case 1 -> "not " + things.get(0);
            case 2 -> "neither " + joined(things, " nor ");
            default -> "none of " + and(things);
        };
    }

    private static String joined(List<String> things, String last) {
        int end = things.size() - 1;
        return end < 1 ? String.join("", things) : String.join(", ", things.subList(0, end)) + last + things.get(end);
    }
}
