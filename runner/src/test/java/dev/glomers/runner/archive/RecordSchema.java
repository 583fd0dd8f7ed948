package dev.glomers.runner.archive;

import dev.glomers.bench.support.json.Property;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Generates the JSON Schema of a record of the bench. The descriptions are the records' own comments. */
final class RecordSchema {
    private static final Path SOURCES = Path.of("../simulator/src/main/java");

    private RecordSchema() {}

    static ObjectNode of(Type generic) {
        Class<?> type = Property.classOf(generic);
        ObjectNode schema = Json.object();
        if (type == Optional.class) {
            return of(Property.contentOf(generic));
        } else if (type == JsonNode.class) {
            schema.putArray("type").add("string").add("number").add("boolean");
        } else if (type == String.class || type == Path.class) {
            schema.put("type", "string");
        } else if (type == boolean.class) {
            schema.put("type", "boolean");
        } else if (type == int.class || type == Integer.class || type == Duration.class) {
            schema.put("type", "integer").put("minimum", 0);
        } else if (type == long.class || type == Long.class) {
            schema.put("type", "integer");
        } else if (type.isEnum()) {
            ArrayNode labels = schema.putArray("enum");
            for (Object constant : type.getEnumConstants()) {
                labels.add(Property.label((Enum<?>) constant));
            }
        } else if (type == List.class) {
            schema.put("type", "array").set("items", of(Property.contentOf(generic)));
        } else if (Map.class.isAssignableFrom(type)) {
            schema.put("type", "object").set("additionalProperties", of(Property.contentOf(generic)));
        } else if (type.isSealed()) {
            ArrayNode choices = schema.putArray("oneOf");
            // The compiler's order depends on which files it has compiled together.
            Class<?>[] records = type.getPermittedSubclasses();
            Arrays.sort(records, Comparator.comparing(Class::getSimpleName));
            for (Class<?> record : records) {
                choices.add(object(record, true));
            }
        } else {
            return object(type, false);
        }
        return schema;
    }

    private static ObjectNode object(Class<?> record, boolean hasType) {
        ObjectNode schema = Json.object().put("type", "object");
        describe(schema, comment(record).split("@param", -1)[0]);
        ArrayNode required = schema.putArray("required");
        ObjectNode properties = schema.put("additionalProperties", false).putObject("properties");
        if (hasType) {
            required.add(Property.TYPE);
            properties.putObject(Property.TYPE).put("const", Property.typeName(record));
        }
        for (Property property : Property.flattened(record)) {
            ObjectNode value = of(property.component().getGenericType());
            properties.set(property.key(), value);
            Matcher parameter = Pattern.compile("@param " + property.component().getName() + " (.*?)(?=@param|$)")
                    .matcher(comment(property.component().getDeclaringRecord()));
            describe(value, parameter.find() ? parameter.group(1) : "");
            property.absent().ifPresent(absent -> value.set("default", absent));
            if (property.absent().isEmpty() && property.component().getType() != Optional.class) {
                required.add(property.key());
            }
        }
        return schema;
    }

    private static void describe(ObjectNode schema, String text) {
        if (!text.isBlank()) {
            schema.put("description", text.strip());
        }
    }

    /** The Javadoc of a record as one line of plain text. */
    private static String comment(Class<?> record) {
        String source;
        try {
            source = Files.readString(
                    SOURCES.resolve(record.getNestHost().getName().replace('.', '/') + ".java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Matcher declaration = Pattern.compile(
                        "\\*/\\s*(?:@Key\\(.*\\)\\s*)?(?:public )?record " + record.getSimpleName() + "\\(")
                .matcher(source);
        if (!declaration.find()) {
            return "";
        }
        return source.substring(source.lastIndexOf("/**", declaration.start()) + "/**".length(), declaration.start())
                .replaceAll("( *\\n *\\*? *)+", " ")
                .replaceAll("\\{@\\w+ #?([^}]*)}", "$1");
    }
}
