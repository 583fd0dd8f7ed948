package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.openapi.OpenApiReader;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A short notation for descriptions: {@code POST /notes?{dry: boolean} {title: string, ~tags: [string]}; GET /notes}. A tilde
 * makes a field optional, a map with {@code type} or {@code enum} is a JSON schema, and a parameter with a capital is a header.
 */
final class Sketch {
    private static final Pattern OPERATION = Pattern.compile("(\\w+) ([^? ]+)(?:\\?(\\{.*?}))?(?: ([{\\[].*))?");

    private Sketch() {}

    static Yaml yaml(String text) {
        return new YamlReader(new Problems("table"))
                .read(text)
                .orElseThrow(() -> new AssertionError("No YAML: " + text));
    }

    static Object tree(String text) {
        return Templates.of(yaml(text));
    }

    static Api api(String operations) {
        ObjectNode root = Json.object().put("openapi", "3.0.3");
        for (String line : operations.replace("; ", "\n").lines().toList()) {
            Matcher parts = OPERATION.matcher(line);
            assertTrue(parts.matches(), line);
            ObjectNode operation = root.withObjectProperty("paths")
                    .withObjectProperty(parts.group(2))
                    .putObject(parts.group(1));
            if (parts.group(3) != null) {
                Trees.children(tree(parts.group(3)))
                        .forEach((name, type) -> operation
                                .withArrayProperty("parameters")
                                .addObject()
                                .put("name", name.replace("~", ""))
                                .put("in", name.matches("~?[A-Z].*") ? "header" : "query")
                                .put("required", !name.startsWith("~"))
                                .set("schema", schema(type)));
            }
            if (parts.group(4) != null) {
                operation
                        .withObject("/requestBody/content/application~1json")
                        .set("schema", schema(tree(parts.group(4))));
            }
        }
        return OpenApiReader.parse("/openapi.json", root.toString()).orElseThrow();
    }

    static Operation operation(String line) {
        return api(line).operations().get(0);
    }

    static Field field(String name, String type) {
        return new Field(List.of(Request.BODY, name), Schema.of(schema(tree(type))), true);
    }

    private static JsonNode schema(Object type) {
        ObjectNode schema = Json.object();
        if (type instanceof String name) {
            return name.equals("any") ? schema : schema.put("type", name);
        }
        if (type instanceof List<?> list) {
            return schema.set("items", schema(list.get(0)));
        }
        Map<String, Object> fields = Trees.children(type);
        if (fields.containsKey("type") || fields.containsKey("enum")) {
            return Trees.json(type);
        }
        fields.forEach((name, field) -> {
            schema.withObjectProperty("properties").set(name.replace("~", ""), schema(field));
            if (!name.startsWith("~")) {
                schema.withArrayProperty("required").add(name);
            }
        });
        return schema.put("type", "object");
    }

    /** @param body a page, or else YAML */
    static Response response(int status, String body) {
        boolean isPage = body.startsWith("<");
        Map<String, Object> headers = Map.of("content-type", isPage ? "text/html" : Body.JSON);
        return new Response(
                status, status / 100 == 2, body, Map.of("reply", isPage ? body : tree(body), "headers", headers));
    }
}
