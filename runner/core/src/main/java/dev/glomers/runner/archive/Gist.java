package dev.glomers.runner.archive;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What remains of a warning without the counts, times and seeds of its test, so that a list can show one example of each. Checkers
 * may warn with any text, so there is no kind to go by. No verdict may depend on a gist, and no file has one.
 */
public record Gist(String words, List<String> codes) {
    private static final Pattern VARYING = Pattern.compile("\\d[\\d.,]*|s\\b");

    /** These numbers are names, and not amounts. */
    private static final Pattern CODE = Pattern.compile("\\b(?:(?:status|error|code|signal) \\d+|got [1-5]\\d\\d)\\b");

    public static Gist of(String warning) {
        String line = warning.lines().findFirst().orElse("");
        List<String> codes =
                CODE.matcher(line).results().map(MatchResult::group).toList();
        return new Gist(VARYING.matcher(line).replaceAll(""), codes);
    }
}
