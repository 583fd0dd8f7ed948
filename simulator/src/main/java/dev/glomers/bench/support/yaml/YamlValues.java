package dev.glomers.bench.support.yaml;

import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import tools.jackson.databind.node.StringNode;

/** Lists and replaces the values in the text of a YAML file, and keeps its layout. */
public final class YamlValues {
    private static final Pattern COMMENT = Pattern.compile("(?:\\r?\\n[ \\t]*+|(?<![ \\t])[ \\t]*+)#.*");

    private YamlValues() {}

    /**
     * The values of a tree by their paths. A case is known by its name, and any other item of a list by its index. A value
     * with an anchor has several paths.
     */
    public static Map<List<String>, Yaml.Scalar> values(Yaml tree) {
        Map<List<String>, Yaml.Scalar> values = new LinkedHashMap<>();
        collect(tree, List.of(), values);
        return values;
    }

    private static void collect(Yaml tree, List<String> path, Map<List<String>, Yaml.Scalar> values) {
        if (tree instanceof Yaml.Mapping map) {
            map.entries().forEach((key, entry) -> collect(entry.value(), below(path, key), values));
        } else if (tree instanceof Yaml.Sequence list) {
            for (int i = 0; i < list.items().size(); i++) {
                Yaml item = list.items().get(i);
                // Deeper in the file, a name is data.
                String key = path.size() == 1
                                && item instanceof Yaml.Mapping map
                                && map.get("name").orElse(null) instanceof Yaml.Scalar name
                        ? name.text()
                        : Integer.toString(i);
                collect(item, below(path, key), values);
            }
        } else {
            values.put(path, (Yaml.Scalar) tree);
        }
    }

    /** A text that is equal for two trees if they differ only in their layout. */
    public static String canonical(Yaml tree) {
        if (tree instanceof Yaml.Mapping map) {
            return map.entries().entrySet().stream()
                    .map(entry ->
                            entry.getKey() + ": " + canonical(entry.getValue().value()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (tree instanceof Yaml.Sequence list) {
            return list.items().stream().map(YamlValues::canonical).toList().toString();
        }
        Yaml.Scalar value = (Yaml.Scalar) tree;
        return value.kind() == Yaml.Kind.TEXT ? Json.text(StringNode.valueOf(value.text())) : value.text();
    }

    private static List<String> below(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }

    /**
     * Returns the text with other values at some locations, and without comments.
     *
     * @param original a text that {@link YamlReader} has accepted
     */
    public static String replace(String original, Map<Location, Yaml.Scalar> replacements) {
        String text = YamlReader.withoutPastedSpaces(YamlReader.withoutSeparatingTabs(original));
        // The parser counts code points.
        int[] characters = text.codePoints().toArray();
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (Event event : new Parse(YamlReader.SETTINGS).parseString(text)) {
            if (event instanceof ScalarEvent scalar) {
                int start = scalar.getStartMark().orElseThrow().getIndex();
                int end = scalar.getEndMark().orElseThrow().getIndex();
                result.append(withoutComments(characters, copied, start));
                String written = new String(characters, start, end - start);
                Yaml.Scalar other = replacements.get(YamlReader.location(scalar.getStartMark()));
                result.append(other == null ? written : insteadOf(scalar, written, other));
                copied = end;
            }
        }
        return result + withoutComments(characters, copied, characters.length);
    }

    /** Between two scalars, each # begins a comment. */
    private static String withoutComments(int[] characters, int start, int end) {
        return COMMENT.matcher(new String(characters, start, end - start)).replaceAll("");
    }

    /** Keeps the anchor, and the line break with which a block scalar ends. */
    private static String insteadOf(ScalarEvent scalar, String written, Yaml.Scalar other) {
        String anchor =
                scalar.getAnchor().map(name -> "&" + name.getValue() + " ").orElse("");
        return anchor
                + canonical(other)
                + written.substring(written.stripTrailing().length());
    }
}
