package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.FlagMigration;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.checkers.edn.Edn;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of the format of scenarios and regression tests. Glomers writes it into a comment. A file without that comment,
 * such as a user's own, has format 1.
 */
public final class ScenarioFormat {
    /** The name of the comment. */
    public static final String SETTING = "format";

    private static final int CURRENT = 2;
    private static final Pattern LINE = Pattern.compile("(?m)^#: " + SETTING + " (.*)$");

    private ScenarioFormat() {}

    public static String line() {
        return "#: " + SETTING + " " + CURRENT;
    }

    /**
     * Brings the flags of a scenario's {@code test} line into the current format.
     *
     * @param name the scenario's name in messages
     * @param text the scenario with its comments
     * @param directory where relative paths start
     * @throws ScenarioException if this release does not know the scenario's format
     */
    static List<String> currentFlags(List<String> flags, String name, String text, Path directory) {
        return versionOf(name, text) == 1 ? FlagMigration.ofScenario(flags, text, directory) : flags;
    }

    /** @throws ScenarioException if this release does not know the scenario's format */
    static void check(String name, String text) {
        versionOf(name, text);
    }

    private static int versionOf(String name, String text) {
        Matcher line = LINE.matcher(text);
        String written = line.find() ? line.group(1).strip() : "1";
        if (!written.matches("[1-9]\\d{0,8}")) {
            throw new ScenarioException(name + ": expected a whole number from 1 to " + CURRENT + " after #: " + SETTING
                    + ", found " + Edn.write(written) + "; begin a comment with # and a space");
        }
        int version = Integer.parseInt(written);
        if (version > CURRENT) {
            throw new ScenarioException(name + ": a newer release of Glomers wrote this scenario. It has format "
                    + version + ", but this release reads formats up to " + CURRENT + ". Upgrade Glomers.");
        }
        return version;
    }
}
