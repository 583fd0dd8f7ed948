package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Lets the readers of workload files read the parts of a workload that the script of an {@link HttpProbe} has made up. */
final class JsonTemplates {
    private JsonTemplates() {}

    /** @throws HttpProbe.Unresolved with the first mistake that the reader reports */
    static <T> T read(JsonNode written, Function<Yaml, T> reader) {
        Problems problems = new Problems("");
        T read = reader.apply(asYaml(written, new Yaml.Position(problems, Location.START, "")));
        if (!problems.isEmpty()) {
            Problem first = problems.inOrder().get(0);
            throw new HttpProbe.Unresolved("it has " + first.found() + " in place of " + first.expected());
        }
        return read;
    }

    static TemplateReader readerFor(JsonNode variables, boolean canDraw) {
        return new TemplateReader(variables.propertyNames(), Map.of(Template.UNIQUE, TemplateReader.NUMBER), canDraw);
    }

    /** @throws HttpProbe.Unresolved if the capture finds nothing */
    static JsonNode valueOf(Capture capture, JsonNode variables) {
        UnresolvedVariables.Filled filled = capture.from(variables(variables));
        if (filled.problem().isPresent()) {
            throw new HttpProbe.Unresolved(filled.problem().get());
        }
        return EdnJson.of(filled.value());
    }

    static Map<String, @Nullable Object> variables(JsonNode object) {
        Map<String, @Nullable Object> variables = new TreeMap<>();
        object.forEachEntry((name, value) -> variables.put(name, JsonEdn.value(value)));
        return variables;
    }

    private static Yaml asYaml(JsonNode json, Yaml.Position position) {
        return switch (json.getNodeType()) {
            case OBJECT -> {
                Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
                json.forEachEntry(
                        (name, value) -> entries.put(name, new Yaml.Entry(position, asYaml(value, position))));
                yield new Yaml.Mapping(position, entries);
            }
            case ARRAY ->
                new Yaml.Sequence(
                        position,
                        json.valueStream().map(item -> asYaml(item, position)).toList());
            case STRING -> new Yaml.Scalar(position, json.stringValue(), Yaml.Kind.TEXT);
            case NUMBER -> new Yaml.Scalar(position, Json.text(json), Yaml.Kind.NUMBER);
            case BOOLEAN -> new Yaml.Scalar(position, Json.text(json), Yaml.Kind.BOOLEAN);
            default -> new Yaml.Scalar(position, "null", Yaml.Kind.NULL);
        };
    }
}
