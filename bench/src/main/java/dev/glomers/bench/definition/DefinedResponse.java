package dev.glomers.bench.definition;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.http.HttpRequest;
import dev.glomers.bench.client.http.HttpRequestSpec;
import dev.glomers.bench.client.http.HttpResponse;
import dev.glomers.bench.client.http.ResponseBody;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.wire.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A successful response to a {@link Request}, as the workload's templates see it. */
sealed interface DefinedResponse {
    /** The value of the op if the request has no {@code result}. {@code sent} is the value with which the op began. */
    @Nullable
    Object defaultResult(@Nullable Object sent);

    /** Adds the variables that {@code result} can use, such as {@code $reply}. */
    void addVariables(Map<String, @Nullable Object> variables);

    /** Whether the response says that there is no value. */
    default boolean isAbsent() {
        return false;
    }

    record OfMessage(Rpc rpc, ObjectNode body) implements DefinedResponse {
        @Override
        public @Nullable Object defaultResult(@Nullable Object sent) {
            return selectFields(rpc.reply(), body, sent);
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            variables.put(DefinedClient.REPLY, JsonEdn.body(body));
        }
    }

    record OfHttp(HttpRequestSpec spec, HttpResponse response) implements DefinedResponse {
        static final String STATUS = "status";

        @Override
        public @Nullable Object defaultResult(@Nullable Object sent) {
            if (spec.whole().isEmpty()) {
                return selectFields(spec.fields(), json(), sent);
            }
            Schema whole = spec.whole().get();
            return whole.isConstant() ? sent : JsonEdn.value(whole.selection().apply(json()));
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            ObjectNode headers = Json.object();
            response.headers().forEach(headers::put);
            variables.put(STATUS, (long) response.status());
            variables.put(HttpRequest.HEADERS, JsonEdn.value(headers));
            boolean isEmpty = response.body().filter(ResponseBody::isEmpty).isPresent();
            variables.put(DefinedClient.REPLY, isEmpty ? ValuePath.Placeholder.NOTHING : JsonEdn.value(json()));
        }

        @Override
        public boolean isAbsent() {
            return response.body().isEmpty();
        }

        private JsonNode json() {
            return response.body().map(ResponseBody::json).orElse(JsonNodeFactory.instance.nullNode());
        }
    }

    /**
     * @param rows a list of objects, or null if no statement has a result set
     * @param isOneValue whether a check expects a single value from the request, and not a list
     */
    record OfSql(JsonNode rows, boolean isOneValue) implements DefinedResponse {
        @Override
        public @Nullable Object defaultResult(@Nullable Object sent) {
            if (rows.isNull()) {
                return sent;
            }
            ArrayNode values = Json.array();
            rows.forEach(row -> values.add(row.size() == 1 ? row.iterator().next() : row));
            return JsonEdn.exactValue(isOneValue && values.size() <= 1 ? values.path(0) : values);
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            variables.put(DefinedClient.REPLY, JsonEdn.exactValue(rows));
        }
    }

    record OfRedis(JsonNode reply) implements DefinedResponse {
        @Override
        public @Nullable Object defaultResult(@Nullable Object sent) {
            return JsonEdn.exactValue(reply);
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            variables.put(DefinedClient.REPLY, JsonEdn.exactValue(reply));
        }
    }

    /** The value of the only field, or a map of several. If all fields are constants, the result is what was sent. */
    private static @Nullable Object selectFields(Map<String, Schema> fields, JsonNode body, @Nullable Object sent) {
        if (fields.values().stream().allMatch(Schema::isConstant)) {
            return sent;
        }
        if (!body.isObject()) {
            return null;
        }
        ObjectNode selected = Schema.select(fields, body);
        return selected.size() == 1 ? JsonEdn.value(selected.iterator().next()) : JsonEdn.body(selected);
    }
}
