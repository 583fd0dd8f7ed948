package dev.glomers.runner.cli.help;

import dev.glomers.bench.support.Enumeration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of Markdown in which entries are written. Each block ends with an empty line. */
public final class Markup {
    static final String FENCE = "```";

    /** Matches code too, in which brackets are not a link. */
    private static final Pattern CODE_OR_LINK =
            Pattern.compile("(?s)```.*?```|`[^`\n]*`|\\[((?:`[^`]*`|[^\\[\\]`])++)]\\(([^)\\s]+)\\)");

    private static final Pattern CODE_OR_FULL_STOP = Pattern.compile("`[^`]*`|(\\.)(?=\\s)");

    private Markup() {}

    public static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    /** Joins names for a sentence, each as code. */
    public static String codes(Collection<String> names) {
        return Enumeration.and(names.stream().map(Markup::code).toList());
    }

    static String paragraph(String text) {
        return text.isBlank() ? "" : text.strip() + "\n\n";
    }

    /** An item of a list, or nothing if there is no text. A {@link #paragraph} of items is a list. */
    static String item(String label, String text) {
        return text.isEmpty() ? "" : "- " + label + ": " + text.strip() + "\n";
    }

    static String block(String language, String code) {
        return FENCE + language + "\n" + code.stripTrailing() + "\n" + FENCE + "\n\n";
    }

    public static String firstSentence(String markdown) {
        String line = markdown.lines().findFirst().orElse("");
        return CODE_OR_FULL_STOP
                .matcher(line)
                .results()
                .filter(match -> match.group(1) != null)
                .findFirst()
                .map(stop -> line.substring(0, stop.end()))
                .orElse(line);
    }

    /** The addresses of the links, each once. */
    public static List<String> links(String markdown) {
        return CODE_OR_LINK
                .matcher(markdown)
                .results()
                .map(match -> match.group(2))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** @param replacement gets the text and the address of a link */
    static String replaceLinks(String markdown, BinaryOperator<String> replacement) {
        return CODE_OR_LINK
                .matcher(markdown)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(2) == null ? match.group() : replacement.apply(match.group(1), match.group(2))));
    }

    /** Rewrites the address of a link for a reader who reaches the root of the project by this prefix. */
    static String fromRoot(String prefix, String address) {
        if (address.contains("://")) {
            return address;
        }
        return prefix + (address.startsWith("../") ? address.substring("../".length()) : "docs/" + address);
    }
}
