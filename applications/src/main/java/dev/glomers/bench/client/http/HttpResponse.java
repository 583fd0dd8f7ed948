package dev.glomers.bench.client.http;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A response as the templates of its request see it.
 *
 * @param request the fields of the {@link HttpRequest}
 * @param body empty if the response matches {@code absent}, and so says that there is no value
 * @param cookies those that the client has after this response
 */
record HttpResponse(
        HttpRequestSpec spec,
        JsonNode request,
        HttpMessage message,
        Optional<ResponseBody> body,
        Map<String, String> cookies,
        Mistakes mistakes)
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
        boolean hasMarkup = json().isString() && message.body().contains("<");
        variables.put(HTML, hasMarkup ? HtmlPage.of(message.body()).fields() : Map.of());
        boolean isEmpty = body.filter(ResponseBody::isEmpty).isPresent();
        variables.put(Template.REPLY, isEmpty ? ValuePath.Placeholder.NOTHING : JsonEdn.value(json()));
    }

    @Override
    public boolean isAbsent() {
        return body.isEmpty();
    }

    @Override
    public Optional<NextPage> nextPage(List<?> page, int total) {
        String target = request.path(HttpRequest.PATH).stringValue();
        Optional<String> next = spec.pages().after(target, this, page.size());
        if (next.isEmpty()) {
            String cause =
                    "The list that " + spec.name() + " reads seems to have a next page, which the client has not read";
            OptionalInt onOnePage = total == page.size() ? OptionalInt.of(total) : OptionalInt.empty();
            spec.pages()
                    .signOfMore(message, json(), onOnePage)
                    .ifPresent(sign -> mistakes.count(
                            cause,
                            new Sentences(
                                    cause,
                                    "write pages: below " + spec.name()
                                            + " with the url, cursor, number or offset of the next page, or else pages: none",
                                    "The first time, " + sign)));
        }
        // Some services end a list by repeating the cursor.
        return next.filter(other -> !other.equals(target))
                .map(other -> new NextPage(
                        request.asObject().deepCopy().put(HttpRequest.PATH, other),
                        spec.pages().guesses()));
    }

    private JsonNode json() {
        return body.map(ResponseBody::json).orElse(JsonNodeFactory.instance.nullNode());
    }
}
