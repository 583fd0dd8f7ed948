package dev.glomers.bench.client.http;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.wire.Json;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A response that acknowledges its request.
 *
 * @param body empty if the response matches {@code absent}, and so says that there is no value
 * @param cookies those that the client has after this response
 */
record HttpResponse(HttpRequestSpec spec, HttpMessage message, Optional<ResponseBody> body, Map<String, String> cookies)
        implements Response {
    static final String STATUS = "status";
    static final String COOKIES = "cookies";
    static final String HTML = "html";

    @Override
    public @Nullable Object defaultResult(@Nullable Object sent, boolean isOneValue) {
        if (spec.whole().isEmpty()) {
            return Schema.result(spec.responseFields(), json(), sent);
        }
        Schema whole = spec.whole().get();
        return whole.isConstant() ? sent : JsonEdn.value(whole.selection().apply(json()));
    }

    @Override
    public void addVariables(Map<String, @Nullable Object> variables) {
        ObjectNode headers = Json.object();
        message.headers().forEach(headers::put);
        variables.put(STATUS, (long) message.status());
        variables.put(Template.HEADERS, JsonEdn.value(headers));
        variables.put(COOKIES, cookies);
        variables.put(HTML, json().isString() ? HtmlFields.of(message.body()) : Map.of());
        boolean isEmpty = body.filter(ResponseBody::isEmpty).isPresent();
        variables.put(Template.REPLY, isEmpty ? ValuePath.Placeholder.NOTHING : JsonEdn.value(json()));
    }

    @Override
    public boolean isAbsent() {
        return body.isEmpty();
    }

    private JsonNode json() {
        return body.map(ResponseBody::json).orElse(JsonNodeFactory.instance.nullNode());
    }
}
