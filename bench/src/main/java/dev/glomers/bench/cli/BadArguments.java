package dev.glomers.bench.cli;

import dev.glomers.bench.support.Nearest;
import java.util.Collection;

/** What the user asked for can't run. The message is for the user. */
final class BadArguments extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    BadArguments(String message) {
        this(message, Bench.BAD_ARGUMENTS);
    }

    BadArguments(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** A value that a flag does not take. The message begins like Maelstrom's. */
    static BadArguments value(String flag, Object found, String why) {
        return new BadArguments("Failed to validate \"" + flag + " " + found + "\": " + why);
    }

    static BadArguments name(String flag, String found, Collection<String> names) {
        return value(flag, found, "one of " + String.join(", ", names), Nearest.hint(found, names));
    }

    /** Puts a question before the expected values, since their list can be long. */
    static BadArguments value(String flag, String found, String expected, String fix) {
        boolean isQuestion = fix.endsWith("?");
        return value(
                flag,
                found,
                (isQuestion ? fix + " " : "") + "Must be " + expected
                        + (isQuestion || fix.isEmpty() ? "" : "; " + fix));
    }

    int exitCode() {
        return exitCode;
    }
}
