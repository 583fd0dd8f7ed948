package dev.glomers.runner.archive.query;

import dev.glomers.bench.plan.TestOption;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Notices a query such as {@code latency = '100ms'}. The column has numbers, and SQLite would silently find no number equal to a
 * text.
 */
final class TimeLiterals {
    /** Its group is a quoted text. It also matches comments, so that their content is skipped. */
    private static final Pattern TEXT = Pattern.compile("(?s)'([^']*+)'|--[^\\n]*+|/\\*.*?\\*/");

    private TimeLiterals() {}

    /** Warns of a quoted time in a query which names an option, since it may be meant for that option. */
    static Optional<String> warning(String sql) {
        List<String> words = List.of(sql.toLowerCase(Locale.ROOT).split("\\W+"));
        List<String> texts = TEXT.matcher(sql)
                .results()
                .map(found -> found.group(1))
                .filter(Objects::nonNull)
                .toList();
        for (TestOption option : TestOption.values()) {
            String column = IndexWriter.sqlName(option.label());
            for (String text : texts) {
                if (words.contains(column) && !option.withoutUnit(text).equals(text)) {
                    return Optional.of(
                            "'%s' is a text here, but the column %s has numbers. To compare the two, write %s."
                                    .formatted(text, column, option.withoutUnit(text)));
                }
            }
        }
        return Optional.empty();
    }
}
