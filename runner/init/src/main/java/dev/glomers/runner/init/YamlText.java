package dev.glomers.runner.init;

import dev.glomers.bench.client.template.TemplateText;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the parts of a workload as a person would. Variables arrive in braces, and keep them only where they need them. */
final class YamlText {
    /** Leaves room for the indentation within 120 columns. */
    private static final int MAX_LINE = 116;

    /** JSON allows some of these characters in a string, and YAML does not. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private YamlText() {}

    /** A map on one line if it fits, and else with a line for each key. The head is {@code name:} or {@code -}. */
    static List<String> entry(String head, Map<String, Object> map) {
        String line = head + " " + flow(map);
        if (line.length() <= MAX_LINE) {
            return List.of(line);
        }
        List<String> lines = new ArrayList<>();
        map.forEach((key, value) -> lines.add("  " + key + ": " + flow(value)));
        if (head.equals("-")) {
            lines.set(0, "-" + lines.get(0).substring(1));
        } else {
            lines.add(0, head);
        }
        return lines;
    }

    static String flow(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> scalar(entry.getKey().toString()) + ": " + flow(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(YamlText::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        if (!(value instanceof String template)) {
            return String.valueOf(value);
        }
        return scalar(TemplateText.shortened(template));
    }

    static String scalar(String text) {
        boolean isPlain = text.matches("[A-Za-z_$]([\\w $./*=&@|-]*[\\w/*])?") && !text.matches("(?i)true|false|null");
        return isPlain
                ? text
                : UNPRINTABLE
                        .matcher(Json.text(EdnJson.of(text)))
                        .replaceAll(match -> String.format(
                                Locale.ROOT, "\\\\U%08x", match.group().codePointAt(0)));
    }

    /** The text comes from a description or a response, so it must not end the comment. */
    static String comment(String text) {
        return "# " + UNPRINTABLE.matcher(text).replaceAll(" ");
    }

    static List<String> indented(List<String> lines) {
        return lines.stream().map(line -> line.isEmpty() ? line : "  " + line).toList();
    }
}
