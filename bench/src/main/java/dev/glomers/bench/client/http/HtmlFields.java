package dev.glomers.bench.client.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the named values of an HTML page, where frameworks put their CSRF tokens: those of {@code input} and {@code meta}. */
final class HtmlFields {
    /** The beginning of a comment, or a whole tag. The bound keeps the matcher's recursion shallow. */
    private static final Pattern TAG =
            Pattern.compile("(?i)<!--|<(input|meta)\\s((?:\"[^\"]*+\"|'[^']*+'|[^'\"<>]++){0,200}+)>");

    private static final Pattern ATTRIBUTE =
            Pattern.compile("([^\\s=/\"']++)(?:\\s*+=\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|(\\S*+)))?");
    private static final Pattern ENTITY =
            Pattern.compile("&(?:#(\\d{1,6})|#[xX](\\p{XDigit}{1,5})|(amp|lt|gt|quot|apos));");

    private HtmlFields() {}

    /** The {@code value} of each input and the {@code content} of each meta tag, by its name. The first of a name counts. */
    static Map<String, String> of(String page) {
        Map<String, String> fields = new LinkedHashMap<>();
        Matcher tag = TAG.matcher(page);
        int at = 0;
        while (at >= 0 && tag.find(at)) {
            if (tag.group(1) == null) {
                at = page.indexOf("-->", tag.end());
                continue;
            }
            at = tag.end();
            Map<String, String> attributes = attributes(tag.group(2));
            String name = attributes.get("name");
            if (name != null) {
                fields.putIfAbsent(
                        name, attributes.getOrDefault(tag.group(1).equalsIgnoreCase("meta") ? "content" : "value", ""));
            }
        }
        return fields;
    }

    private static Map<String, String> attributes(String text) {
        Map<String, String> attributes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Matcher attribute = ATTRIBUTE.matcher(text);
        while (attribute.find()) {
            String value = Stream.of(attribute.group(2), attribute.group(3), attribute.group(4))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("");
            attributes.putIfAbsent(
                    attribute.group(1),
                    ENTITY.matcher(value).replaceAll(entity -> Matcher.quoteReplacement(decode(entity))));
        }
        return attributes;
    }

    private static String decode(MatchResult entity) {
        if (entity.group(3) == null) {
            return Character.toString(
                    entity.group(1) != null
                            ? Integer.parseInt(entity.group(1))
                            : Integer.parseInt(entity.group(2), 16));
        }
        return switch (entity.group(3)) {
            case "lt" -> "<";
            case "gt" -> ">";
            case "quot" -> "\"";
            case "apos" -> "'";
            default -> "&";
        };
    }
}
