package dev.glomers.runner.archive;

import java.util.Locale;

/** The program that runs a test and judges it. */
public enum HarnessKind {
    SIMULATOR,
    MAELSTROM,
    /** The harness of an image without our label. */
    UNKNOWN;

    /** Parses a name with its version, as runs and images record it: {@code bench 1.3.0} or {@code maelstrom 0.2.4}. */
    public static HarnessKind of(String harness) {
        return switch (harness.toLowerCase(Locale.ROOT).split("[^a-z]", 2)[0]) {
            case "bench" -> SIMULATOR;
            case "maelstrom" -> MAELSTROM;
            default -> UNKNOWN;
        };
    }

    /** A stored harness for messages and pages: {@code simulator 1.3.0} or {@code Maelstrom 0.2.4}. */
    public static String shown(String stored) {
        return stored.replaceFirst("^bench", "simulator").replaceFirst("^maelstrom", "Maelstrom");
    }
}
