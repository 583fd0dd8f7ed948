package dev.glomers.bench.client;

import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** What a workload needs to know about a request that a {@link ClientProtocol} has read. */
public interface RequestSpec {
    /** The parts of the request that can have variables. */
    Template template();

    /** A short text for logs, such as {@code GET /login}, given the filled-in template. */
    default String summary(JsonNode values) {
        return Json.text(values);
    }

    /** The fields that a successful response must have. */
    default Map<String, Schema> responseFields() {
        return Map.of();
    }

    /** Whether {@link Response#defaultResult} comes from the response, and does not only repeat what was sent. */
    default boolean hasResult() {
        return true;
    }

    /** The variables that {@link Response#addVariables} adds, each with an example of its structure. */
    default Map<String, Object> responseVariables() {
        return Map.of(Template.REPLY, ValuePath.Placeholder.UNKNOWN);
    }

    /** The variables that address the request, so that it makes no sense while one of them is null. */
    default List<String> pathVariables() {
        return List.of();
    }

    /** The service or the node that the request names as its server. Empty if it goes to the client's own node. */
    default Optional<Yaml.Scalar> service() {
        return Optional.empty();
    }
}
