package dev.glomers.runner.archive.query;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses an unknown name in double quotes. SQLite would take it for a text, so {@code avg("msgs-per-op")} would be 0, and
 * the driver cannot turn that off. A name in backticks is never a text.
 */
final class QuotedNames {
    /** A comment, a text, or a quoted name. The first group is what stands in double quotes. */
    private static final Pattern QUOTED =
            Pattern.compile("(?s)--[^\\n]*+|/\\*.*?\\*/|'[^']*+'|`[^`]*+`|\\[[^\\]]*+]|\"((?:[^\"]++|\"\")*+)\"");

    private QuotedNames() {}

    static void requireKnown(String sql, Connection index) throws SQLException {
        String strict = QUOTED.matcher(sql)
                .replaceAll(match ->
                        Matcher.quoteReplacement(match.group(1) == null ? match.group() : inBackticks(match.group(1))));
        if (!strict.equals(sql)) {
            index.prepareStatement(strict).close();
        }
    }

    private static String inBackticks(String name) {
        return "`" + name.replace("\"\"", "\"").replace("`", "``") + "`";
    }
}
