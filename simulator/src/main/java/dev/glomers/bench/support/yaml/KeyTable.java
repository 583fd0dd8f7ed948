package dev.glomers.bench.support.yaml;

import dev.glomers.checkers.text.WordTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The keys of one kind of YAML map, such as a request. The reader of such a map allows only these keys, and tests
 * generate the manual's tables and the JSON Schemas from them. A resource has the tables in this format:
 *
 * <pre>
 * [request]
 *
 * weight
 *   type: a whole number from 1 to 100
 *   schema: 1..100
 *   default: `1`
 *   example: weight: 3
 *   description: The first line of a text,
 *     which may continue on lines that are indented by four spaces.
 *
 * [http-request]
 *
 * weight from request
 * </pre>
 *
 * The last line shares a key of an earlier table. {@link Key} explains the attributes.
 *
 * @param keys in the order in which messages and the manual list them
 */
public record KeyTable(String name, List<Key> keys) {
    private static final String SHARED = " from ";
    private static final String INDENT = "  ";

    public KeyTable {
        keys = List.copyOf(keys);
    }

    /** Reads the tables in a resource beside a class, by their names. */
    public static Map<String, KeyTable> readAll(Class<?> owner, String resource) {
        Map<String, KeyTable> tables = new LinkedHashMap<>();
        String table = "";
        List<Key> keys = new ArrayList<>();
        for (List<String> block : blocks(WordTable.text(owner, resource))) {
            String head = block.get(0);
            if (head.startsWith("[")) {
                table = head.substring(1, head.length() - 1);
                keys.clear();
            } else if (head.contains(SHARED)) {
                int end = head.indexOf(SHARED);
                KeyTable other = Objects.requireNonNull(tables.get(head.substring(end + SHARED.length())), head);
                keys.add(other.key(head.substring(0, end)));
            } else {
                keys.add(readKey(table, block));
            }
            tables.put(table, new KeyTable(table, keys));
        }
        return Collections.unmodifiableMap(tables);
    }

    /** Groups each line without indentation with the attributes below it, and joins the lines of each attribute. */
    private static List<List<String>> blocks(String text) {
        List<List<String>> blocks = new ArrayList<>();
        List<String> block = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(INDENT + INDENT)) {
                block.add(block.remove(block.size() - 1) + " " + line.strip());
            } else if (line.startsWith(INDENT)) {
                block.add(line.strip());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                block = new ArrayList<>(List.of(line));
                blocks.add(block);
            }
        }
        return blocks;
    }

    private static Key readKey(String table, List<String> block) {
        return new Key(
                block.get(0),
                table,
                attribute(block, "type: "),
                attribute(block, "schema: "),
                attribute(block, "default: "),
                attribute(block, "example: "),
                attribute(block, "description: "));
    }

    private static String attribute(List<String> block, String label) {
        for (String line : block) {
            if (line.startsWith(label)) {
                return line.substring(label.length());
            }
        }
        return "";
    }

    /** The names of the keys, without placeholders. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        for (Key key : keys) {
            if (!key.isPlaceholder()) {
                names.add(key.name());
            }
        }
        return names;
    }

    public boolean has(String key) {
        return names().contains(key);
    }

    public Key key(String wanted) {
        for (Key key : keys) {
            if (key.name().equals(wanted)) {
                return key;
            }
        }
        throw new IllegalArgumentException("the table " + name + " has no key " + wanted);
    }

    /** The value of a key in a map, or else the key's {@linkplain Key#literalDefault default}. */
    public Yaml valueIn(Yaml.Mapping map, String key) {
        Yaml byDefault =
                new Yaml.Scalar(map.position(), key(key).literalDefault().orElseThrow(), Yaml.Kind.TEXT);
        return map.get(key).orElse(byDefault);
    }
}
