package dev.glomers.checkers.text;

/** Formats a count with its noun. */
public final class Plural {
    private Plural() {}

    /** {@code 1 cell}, {@code 1,000 cells} */
    public static String of(long count, String noun) {
        return UnitFormat.count(count) + " " + noun + (count == 1 ? "" : "s");
    }
}
