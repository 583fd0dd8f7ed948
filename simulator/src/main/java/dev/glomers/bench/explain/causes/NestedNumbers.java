package dev.glomers.bench.explain.causes;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Finds the integers in JSON of an unknown form. */
final class NestedNumbers {
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,30}");

    private NestedNumbers() {}

    /** The integers by their paths, without the message's ids. Items of lists, and names with digits, share a path. */
    static Map<String, List<BigInteger>> byField(JsonNode body) {
        Map<String, List<BigInteger>> fields = new LinkedHashMap<>();
        collect(body, "", fields);
        fields.remove(".msg_id");
        fields.remove(".in_reply_to");
        return fields;
    }

    private static void collect(JsonNode node, String path, Map<String, List<BigInteger>> fields) {
        if (node.isIntegralNumber()) {
            fields.computeIfAbsent(path, first -> new ArrayList<>()).add(node.bigIntegerValue());
        } else if (node.isArray()) {
            node.forEach(item -> collect(item, path + "[]", fields));
        } else {
            node.forEachEntry((name, value) ->
                    collect(value, path + "." + (DIGITS.matcher(name).find() ? "*" : name), fields));
        }
    }

    /** A number itself, or the total of a map such as one with a sum for each node. */
    static long sum(JsonNode node) {
        return node.isNumber()
                ? node.asLong(0)
                : node.valueStream().mapToLong(NestedNumbers::sum).sum();
    }

    static boolean contains(JsonNode node, long number) {
        return byField(node).values().stream().anyMatch(all -> all.contains(BigInteger.valueOf(number)));
    }

    /** The runs of digits in a text, such as those of the id {@code n1-17} or the key {@code log/9/3}. */
    static List<String> inText(String text) {
        return DIGITS.matcher(text).results().map(MatchResult::group).toList();
    }
}
