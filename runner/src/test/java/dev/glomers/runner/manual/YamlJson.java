package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads YAML with the product's parser, and returns it as the JSON tree that a schema validator needs. */
final class YamlJson {
    private YamlJson() {}

    /** Fails if the text is not YAML. */
    static JsonNode parse(String text) {
        Problems problems = new Problems("YAML");
        Optional<Yaml> yaml = new YamlReader(problems).read(text);
        assertEquals(List.of(), problems.inOrder(), text);
        return convert(yaml.orElseThrow());
    }

    private static JsonNode convert(Yaml yaml) {
        if (yaml instanceof Yaml.Mapping mapping) {
            ObjectNode object = Json.object();
            mapping.entries().forEach((name, entry) -> object.set(name, convert(entry.value())));
            return object;
        }
        if (yaml instanceof Yaml.Sequence sequence) {
            ArrayNode array = Json.array();
            sequence.items().forEach(item -> array.add(convert(item)));
            return array;
        }
        Yaml.Scalar scalar = (Yaml.Scalar) yaml;
        return switch (scalar.kind()) {
            case TEXT -> JsonNodeFactory.instance.stringNode(scalar.text());
            case NULL -> JsonNodeFactory.instance.nullNode();
            case NUMBER, BOOLEAN -> Json.parse(scalar.text());
        };
    }
}
