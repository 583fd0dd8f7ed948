package dev.glomers.bench.support.json;

import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Formats JSON for people and for diffs: one key on each line, except in short objects and arrays. */
public final class JsonLayout {
    private static final int MAX_ONE_LINE = 90;
    private static final String INDENT = "  ";

    /** Blanks that an editor, or the reader of scenarios, would replace. */
    private static final Pattern UNUSUAL_BLANK = Pattern.compile("[\\p{Z}\\u0085\\u200b\\u2060\\ufeff&&[^ ]]");

    private JsonLayout() {}

    /** Returns the text without a final line break. Only its last line begins with a brace. */
    public static String format(JsonNode root) {
        return UNUSUAL_BLANK
                .matcher(format(root, ""))
                .replaceAll(blank -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) blank.group().charAt(0)));
    }

    private static String format(JsonNode value, String indent) {
        if (!value.isContainer()) {
            return Json.text(value);
        }
        List<String> parts = new ArrayList<>();
        if (value.isObject()) {
            for (String key : value.propertyNames()) {
                parts.add(Json.text(StringNode.valueOf(key)) + ": " + format(value.path(key), indent + INDENT));
            }
        } else {
            value.forEach(item -> parts.add(format(item, indent + INDENT)));
        }
        String open = value.isObject() ? "{" : "[";
        String close = value.isObject() ? "}" : "]";
        String oneLine = open + String.join(", ", parts) + close;
        if (!indent.isEmpty() && oneLine.length() <= MAX_ONE_LINE && !oneLine.contains("\n")) {
            return oneLine;
        }
        String newLine = "\n" + indent + INDENT;
        return open + newLine + String.join("," + newLine, parts) + "\n" + indent + close;
    }
}
