package dev.glomers.bench.process.os;

import dev.glomers.checkers.text.WordTable;
import java.util.Map;
import java.util.Optional;

/** Explains errors of the operating system that come from a limit of the machine. */
public final class MachineLimits {
    private static final Map<String, String> FIXES = WordTable.read(MachineLimits.class, "limits.txt");

    private MachineLimits() {}

    /** The limit, with a fix. Empty if the error has another cause. */
    public static Optional<String> explain(String error) {
        return FIXES.entrySet().stream()
                .filter(each -> error.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Why the harness could not go on, and the fix, if this error of the operating system is about one of its limits. */
    public static Optional<String> ofHarness(String error) {
        return explain(error).map(limit -> "The engine could not go on, because " + limit + ".");
    }
}
