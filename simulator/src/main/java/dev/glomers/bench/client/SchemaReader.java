package dev.glomers.bench.client;

import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the schema of a response, or of one of its fields. */
public final class SchemaReader {
    private static final Map<String, Schema> TYPES = Map.of(
            "int", Schema.INT,
            "number", Schema.NUMBER,
            "text", Schema.TEXT,
            "boolean", Schema.BOOLEAN,
            "any", Schema.ANY);
    /** The names of types in other languages. Such a word is more likely a mistake than a constant. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "integer|long|u?int(8|16|32|64)|[iu](32|64)", "int",
            "float(32|64)?|double|decimal|num|numeric|f(32|64)", "number",
            "string|str|uuid", "text",
            "bool", "boolean",
            "list|array", "[any]",
            "object|map|dict|json", "any");

    private static final String EXPECTED = "int, number, text, boolean or any; a list such as [int]; an object such as"
            + " {id: int}; or a constant such as true or =done";
    private static final String NULLABLE = "?";
    private static final String CONSTANT = "=";

    private SchemaReader() {}

    public static Map<String, Schema> fields(Yaml.Mapping map) {
        Map<String, Schema> fields = new LinkedHashMap<>();
        map.entries().forEach((name, entry) -> fields.put(name, read(entry.value())));
        return fields;
    }

    public static Schema read(Yaml value) {
        if (value instanceof Yaml.Sequence list && list.items().size() == 1) {
            Yaml element = list.items().get(0);
            return element instanceof Yaml.Mapping object && !object.entries().isEmpty()
                    ? Schema.listOfObjects(fields(object))
                    : Schema.listOf(read(element));
        }
        if (value instanceof Yaml.Mapping map && !map.entries().isEmpty()) {
            return Schema.objectOrMap(fields(map));
        }
        if (value instanceof Yaml.Scalar scalar && scalar.kind() == Yaml.Kind.TEXT) {
            return word(scalar);
        }
        // A key without a value is a null too, but a mistake.
        if (value instanceof Yaml.Scalar scalar && !scalar.text().isEmpty()) {
            return Schema.constant(EdnJson.of(TemplateReader.constant(scalar)));
        }
        value.refuse(EXPECTED, "");
        return Schema.ANY;
    }

    private static Schema word(Yaml.Scalar scalar) {
        String text = scalar.text();
        if (text.startsWith(CONSTANT)) {
            return Schema.constant(EdnJson.of(text.substring(CONSTANT.length())));
        }
        boolean isNullable = text.endsWith(NULLABLE);
        String name = isNullable ? text.substring(0, text.length() - NULLABLE.length()) : text;
        Schema type = TYPES.get(name);
        if (type != null) {
            return isNullable ? Schema.nullable(type) : type;
        }
        String fix = text.startsWith("$") ? "write a type, since a schema has no variables" : likelyType(name);
        if (fix.isEmpty()) {
            return Schema.constant(EdnJson.of(text));
        }
        scalar.refuse(EXPECTED, fix);
        return Schema.ANY;
    }

    /** Suggests the type that a word probably stands for. Empty if there is none. */
    private static String likelyType(String word) {
        for (Map.Entry<String, String> synonym : SYNONYMS.entrySet()) {
            if (word.toLowerCase(Locale.ROOT).matches(synonym.getKey())) {
                return "write " + synonym.getValue();
            }
        }
        return Nearest.hint(word, List.copyOf(TYPES.keySet()));
    }
}
