package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables of a Compose project, and their interpolation. Values never come from the user's shell, because the
 * same files would then describe another test on the next day. The shell is only compared, for a warning.
 *
 * @param layers the values; the first map that has a name decides
 */
record Variables(List<Map<String, String>> layers, Map<String, String> shell, Notices notices, Expansion expansion) {
    static final String HOW_TO_SET =
            "set it in .env, or in the experiment below compose.variables; a test does not read your shell";

    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern BRACED = Pattern.compile("([A-Za-z_]\\w*)(?:(:?)([-+?])(.*))?", Pattern.DOTALL);
    private static final int MAX_DEPTH = 20;

    /** These variables, and those of a map that have other names. The map is not copied, so its later entries count too. */
    Variables over(Map<String, String> others) {
        return new Variables(Stream.concat(layers.stream(), Stream.of(others)).toList(), shell, notices, expansion);
    }

    /** @param position where the variable is used */
    Optional<String> get(String name, Yaml.Position position) {
        String value = layers.stream()
                .map(layer -> layer.get(name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        expansion.addValue(value == null ? "" : value, position);
        if (shell.containsKey(name) && !shell.get(name).equals(value)) {
            notices.add(Notices.Reason.SHELL, name);
        }
        return Optional.ofNullable(value);
    }

    /** In a map from names to values, a name without a value takes that of its variable, or is removed if there is none. */
    Yaml.Mapping resolved(Yaml.Mapping assignments) {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        assignments.entries().forEach((name, entry) -> {
            if (Trees.isNull(entry.value())) {
                get(name, entry.key())
                        .ifPresent(value ->
                                entries.put(name, new Yaml.Entry(entry.key(), Trees.text(entry.key(), value))));
            } else {
                entries.put(name, entry);
            }
        });
        return new Yaml.Mapping(assignments.position(), entries);
    }

    Yaml interpolate(Yaml tree) {
        expansion.addTree(tree);
        return Trees.withTexts(tree, scalar -> interpolate(scalar.text(), scalar.position()));
    }

    String interpolate(String text, Yaml.Position position) {
        return interpolate(text, position, 0);
    }

    private String interpolate(String text, Yaml.Position position, int depth) {
        StringBuilder result = new StringBuilder();
        int i = 0;
        while (i < text.length()) {
            if (depth > MAX_DEPTH) {
                position.refuse("more than " + MAX_DEPTH + " variables within each other", "at most " + MAX_DEPTH, "");
                return "";
            }
            if (text.startsWith("${", i)) {
                int end = closingBrace(text, i + 1);
                Matcher braced = BRACED.matcher(text.substring(i + 2, Math.max(end, i + 2)));
                if (!braced.matches()) {
                    position.refuse(
                            "the invalid interpolation " + text.substring(i, end < 0 ? text.length() : end + 1),
                            "${NAME}, or a form such as ${NAME:-default}",
                            "write $$ for a dollar sign");
                    return "";
                }
                result.append(valueOf(braced, position, depth));
                i = end + 1;
            } else {
                i = appendUnbraced(text, i, result, position);
            }
        }
        return result.toString();
    }

    /** Appends a character, or the value of {@code $NAME}, and returns the index behind it. */
    private int appendUnbraced(String text, int index, StringBuilder result, Yaml.Position position) {
        if (text.charAt(index) == '$') {
            Matcher name = NAME.matcher(text).region(index + 1, text.length());
            if (name.lookingAt()) {
                result.append(valueOrEmpty(name.group(), position));
                return name.end();
            }
        }
        result.append(text.charAt(index));
        return index + (text.startsWith("$$", index) ? 2 : 1);
    }

    /** The brace that matches the one at an index, or else the last one, or -1. */
    private static int closingBrace(String text, int opening) {
        int open = 0;
        int last = -1;
        for (int i = opening; i < text.length() && (last < 0 || open > 0); i++) {
            if (text.charAt(i) == '{') {
                open++;
            } else if (text.charAt(i) == '}') {
                open--;
                last = i;
            }
        }
        return last;
    }

    private String valueOrEmpty(String name, Yaml.Position position) {
        Optional<String> value = get(name, position);
        if (value.isEmpty()) {
            notices.add(Notices.Reason.UNSET, name);
        }
        return value.orElse("");
    }

    private String valueOf(Matcher braced, Yaml.Position position, int depth) {
        String name = braced.group(1);
        String operator = braced.group(3);
        if (operator == null) {
            return valueOrEmpty(name, position);
        }
        boolean mayBeEmpty = braced.group(2).isEmpty();
        Optional<String> value = get(name, position).filter(text -> mayBeEmpty || !text.isEmpty());
        Supplier<String> operand = () -> interpolate(braced.group(4), position, depth + 1);
        if (operator.equals("+")) {
            return value.isPresent() ? operand.get() : "";
        }
        if (operator.equals("?") && value.isEmpty()) {
            String message = operand.get();
            position.refuse(
                    "no value for the required variable " + name + (message.isEmpty() ? "" : " (" + message + ")"),
                    "",
                    HOW_TO_SET);
            return "";
        }
        return value.orElseGet(operand);
    }
}
