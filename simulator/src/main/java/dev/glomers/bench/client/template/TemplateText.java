package dev.glomers.bench.client.template;

import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;

/** Edits the text of a template, by the grammar with which {@link TemplateReader} reads it. */
public final class TemplateText {
    private TemplateText() {}

    public static boolean hasReference(String text) {
        return TemplateReader.REFERENCE.matcher(text).find();
    }

    /** Gives each variable another name, and braces. */
    public static String renamed(String text, UnaryOperator<String> names) {
        return withVariables(text, (variable, match) -> {
            String name = variable.split("\\.", 2)[0];
            // In $unique.txt, a suffix follows the number.
            boolean hasSuffix =
                    name.equals(Template.UNIQUE) && match.group("plain") != null && !variable.startsWith(name + ".to-");
            String path = variable.substring(name.length());
            return "${" + names.apply(name) + (hasSuffix ? "}" + path : path + "}");
        });
    }

    /** Keeps only the braces that a variable needs. */
    public static String shortened(String text) {
        return withVariables(text, (variable, match) -> {
            boolean isContinued = text.substring(match.end()).matches("(?s)[\\w.*|-].*");
            Matcher bare = TemplateReader.REFERENCE.matcher("$" + variable);
            return !isContinued && bare.matches() ? bare.group() : match.group();
        });
    }

    /** @param replacement gets the name with its path */
    private static String withVariables(String text, BiFunction<String, Matcher, String> replacement) {
        Matcher match = TemplateReader.REFERENCE.matcher(text);
        return match.replaceAll(result -> {
            String variable = match.group("braced") != null ? match.group("braced") : match.group("plain");
            return Matcher.quoteReplacement(variable == null ? match.group() : replacement.apply(variable, match));
        });
    }
}
