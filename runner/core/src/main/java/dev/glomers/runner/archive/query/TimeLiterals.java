package dev.glomers.runner.archive.query;

import dev.glomers.bench.plan.TestOption;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets a query compare an option with a time as an experiment spells it: {@code latency = '100ms'}. The column has numbers, and
 * SQLite would silently find no number equal to a text.
 */
final class TimeLiterals {
    private static final String COMMENT = "--[^\\n]*+|/\\*.*?\\*/";
    private static final String VALUE = "(?:'[^']*+'|\"[^\"]*+\"|[\\d.]++)";
    private static final String OPERATOR = "(?:[=!<>]{1,2}|is(?: not)?|(?:not )?(?:like|glob))";

    /** The forms of a comparison. A space stands for any white space, or none. */
    private static final List<String> COMPARISONS = List.of(
            "COLUMN OPERATOR VALUE",
            "VALUE OPERATOR (?:\\w++\\.)?COLUMN",
            "COLUMN (?:not )?in \\( VALUE(?: , VALUE)*+ \\)",
            "COLUMN (?:not )?between VALUE and VALUE",
            "case (?:\\w++\\.)?COLUMN(?: when VALUE then (?:VALUE|\\w++))++");

    /** What follows {@code then} is a result, and is compared with nothing. */
    private static final Pattern OPERAND = Pattern.compile("(?i)then\\s*+" + VALUE + "|['\"]([^'\"]*+)['\"]");

    /** Without {@code as}, a word is only an alias where a result column ends. */
    private static final Pattern ALIAS =
            Pattern.compile("\\b(\\w++)[\")]*+\\s++(?:as\\s++|(?=\\S+?\\s*+(?:,|\\bfrom\\b)))(?=\"?(\\w++))");

    private static final Pattern TEXT = Pattern.compile("(?s)'([^']*+)'|" + COMMENT);

    private TimeLiterals() {}

    /** Warns of a quoted time that is left in a converted query which names an option, since it may be meant for that option. */
    static Optional<String> warning(String converted) {
        List<String> words = List.of(converted.toLowerCase(Locale.ROOT).split("\\W+"));
        List<String> texts = TEXT.matcher(converted)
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

    static String toNumbers(String sql) {
        String converted = sql;
        for (TestOption option : TestOption.values()) {
            if (option.isTime()) {
                converted = comparisonsOf(namesOf(option, sql))
                        .matcher(converted)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                found.group(1) == null ? found.group() : toNumbers(found.group(), option)));
            }
        }
        return converted;
    }

    /** A pattern for the option's column, and for the names that the query gives it. */
    private static String namesOf(TestOption option, String sql) {
        Set<String> names = new TreeSet<>(Set.of(IndexWriter.sqlName(option.label())));
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = names.addAll(ALIAS.matcher(sql.toLowerCase(Locale.ROOT))
                    .results()
                    .filter(alias -> names.contains(alias.group(1)))
                    .map(alias -> alias.group(2))
                    .toList());
        }
        return "(?:" + String.join("|", names) + ")";
    }

    /** Its group is a comparison. It also matches other texts and comments, so that their content is skipped. */
    private static Pattern comparisonsOf(String names) {
        String comparison = String.join("|", COMPARISONS)
                .replace("COLUMN", "[\"`\\[]?\\b" + names + "\\b[\"`\\]]?\\)*")
                .replace("OPERATOR", OPERATOR)
                .replace("VALUE", VALUE)
                .replace(" ", "\\s*+");
        return Pattern.compile("(?is)(" + comparison + ")|" + VALUE + "|" + COMMENT);
    }

    private static String toNumbers(String comparison, TestOption option) {
        return OPERAND.matcher(comparison).replaceAll(operand -> {
            String text = Objects.requireNonNullElse(operand.group(1), "");
            String number = option.withoutUnit(text);
            return number.equals(text) ? Matcher.quoteReplacement(operand.group()) : " " + number + " ";
        });
    }
}
