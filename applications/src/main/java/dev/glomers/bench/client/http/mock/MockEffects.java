package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.HttpServer.Answer;
import dev.glomers.bench.client.http.UrlEncoding;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.client.template.UnresolvedVariables.Need;
import dev.glomers.bench.client.template.UnresolvedVariables.Use;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.support.Seed;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers the requests to one {@link Mock} during a test, and records their effects. */
final class MockEffects {
    private static final Duration LATE_BY = Duration.ofSeconds(10);
    /** One of so many requests has each fault. */
    private static final int SHARE = 10;

    private static final String FIX = "correct the variable, or the request that the node sends";

    private final Mock mock;
    private final Seed seed;
    private final UnresolvedVariables variables;
    private final Consumer<@Nullable Object> onEffect;
    private final List<Effect> standing = new ArrayList<>();
    private final List<Effect> undone = new ArrayList<>();
    /** The first response for each value of {@code same-for}. */
    private final Map<Object, HttpMessage> responses = new LinkedHashMap<>();
    /** How often each request has arrived. */
    private final Map<String, Integer> seen = new TreeMap<>();

    private record Effect(@Nullable Object value, @Nullable Object reply) {}

    /** @param onEffect takes the value of each new effect */
    MockEffects(Mock mock, Seed seed, UnresolvedVariables variables, Consumer<@Nullable Object> onEffect) {
        this.onEffect = onEffect;
        this.mock = mock;
        this.seed = seed;
        this.variables = variables;
    }

    /** The effects that have not been undone. */
    List<@Nullable Object> standing() {
        return values(standing);
    }

    List<@Nullable Object> undone() {
        return values(undone);
    }

    private static List<@Nullable Object> values(List<Effect> effects) {
        List<@Nullable Object> values = new ArrayList<>();
        effects.forEach(effect -> values.add(effect.value));
        return values;
    }

    /** Takes back the oldest effect that this value names, if there is one. */
    void undo(Mock.Undo undo, @Nullable Object value) {
        for (int i = 0; i < standing.size(); i++) {
            Effect effect = standing.get(i);
            Object name = undo.replyPath().isEmpty() ? effect.value : Template.part(effect.reply, undo.replyPath());
            if (SentValues.areEqualIgnoringTypes(name, value)) {
                undone.add(standing.remove(i));
                return;
            }
        }
    }

    /** Empty if the request has another route. */
    Optional<Answer> answer(HttpMessage request) {
        Optional<Map<String, String>> inRoute = mock.route().match(request);
        if (inRoute.isEmpty()) {
            return Optional.empty();
        }
        // The same requests have the same faults, also when others are left out.
        String text = mock.name() + " " + request.start() + " " + request.body();
        int draw = seed.fork(text + " " + seen.merge(text, 1, Integer::sum)).below(SHARE);
        String fault = draw < mock.response().sometimes().size()
                ? mock.response().sometimes().get(draw)
                : "";
        HttpMessage response = fault.matches("\\d+")
                ? Mock.response(Integer.parseInt(fault), null)
                : execute(names(request, inRoute.get()));
        Duration delay = fault.equals(Mock.LATE)
                ? mock.response().delay().plus(LATE_BY)
                : mock.response().delay();
        return Optional.of(
                new Answer(delay.toNanos(), fault.equals(Mock.SILENT) ? Optional.empty() : Optional.of(response)));
    }

    private HttpMessage execute(Map<String, @Nullable Object> names) {
        Object identity = null;
        if (mock.sameFor().isPresent()) {
            Use use = use("same-for", "every request had an effect of its own");
            identity = variables
                    .fill(mock.sameFor().get(), names, use, Need.OPTIONAL)
                    .value();
        }
        HttpMessage earlier = identity == null ? null : responses.get(identity);
        if (earlier != null) {
            return earlier;
        }
        Filled effect = variables.fill(
                mock.value(), names, use("value", "the mock answered 400 and recorded no effect"), Need.REQUIRED);
        if (effect.problem().isPresent()) {
            return Mock.response(400, Map.of("error", effect.problem().get()));
        }
        Filled body = variables.fill(mock.response().body(), names, use("reply", "the mock sent null"), Need.OPTIONAL);
        HttpMessage response = Mock.response(mock.response().status(), body.value());
        standing.add(new Effect(effect.value(), body.value()));
        onEffect.accept(effect.value());
        if (identity != null) {
            responses.put(identity, response);
        }
        return response;
    }

    private Use use(String key, String consequence) {
        return new Use("the " + key + " of the mock " + mock.name(), consequence, FIX);
    }

    private Map<String, @Nullable Object> names(HttpMessage request, Map<String, String> inRoute) {
        Map<String, @Nullable Object> names = new TreeMap<>();
        names.put(Mock.BODY, body(request));
        names.put(Mock.QUERY, fields(request.query()));
        names.put(Template.HEADERS, request.headers());
        names.put(Template.UNIQUE, (long) standing.size() + undone.size());
        names.putAll(inRoute);
        return names;
    }

    /** JSON is tried first, because curl and Python's urllib call every body a form by default. */
    private static @Nullable Object body(HttpMessage request) {
        if (request.body().isBlank()) {
            return ValuePath.Placeholder.NOTHING;
        }
        try {
            return JsonEdn.value(Json.parse(request.body()));
        } catch (IllegalArgumentException e) {
            boolean isForm =
                    request.hasType(UrlEncoding.FORM_TYPE) && request.body().contains("=");
            return isForm ? fields(request.body()) : request.body();
        }
    }

    /** The fields of a form or a query. One that occurs several times is a list. */
    private static Map<String, Object> fields(String encoded) {
        Map<String, Object> fields = new LinkedHashMap<>();
        UrlEncoding.decodeForm(encoded)
                .forEach((name, values) -> fields.put(name, values.size() == 1 ? values.get(0) : values));
        return fields;
    }
}
