package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.wire.Json;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The parsed body of a response.
 *
 * @param json null for an empty body, and a string for one that is not JSON
 * @param syntaxError why the body cannot be parsed although its content type says JSON
 */
record ResponseBody(JsonNode json, boolean isEmpty, Optional<String> syntaxError) {
    static ResponseBody of(HttpMessage response) {
        if (response.body().isBlank()) {
            return new ResponseBody(JsonNodeFactory.instance.nullNode(), true, Optional.empty());
        }
        try {
            return new ResponseBody(Json.parse(response.body()), false, Optional.empty());
        } catch (IllegalArgumentException e) {
            Optional<String> error = Optional.of(QuotedOutput.of(String.valueOf(e.getMessage())));
            // Some servers give plain text the content type of JSON too.
            char first = response.body().strip().charAt(0);
            boolean isMeantAsJson = response.hasType("json") && (first == '{' || first == '[');
            return new ResponseBody(asText(response).json, false, isMeantAsJson ? error : Optional.empty());
        }
    }

    static ResponseBody asText(HttpMessage response) {
        return new ResponseBody(JsonNodeFactory.instance.stringNode(response.body()), false, Optional.empty());
    }
}
