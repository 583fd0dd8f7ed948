package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.bench.client.template.TemplateText;
import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.init.api.Words;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A service in memory. A POST to a plural adds an item with a counted id, a POST to a verb below an item sets a field of that
 * name, and the other methods do what REST says. Handlers add what a rule of init is about.
 */
final class FakeService implements Connection {
    /** A reply with this header counts as one for which the client had to log in again. */
    static final String RENEWED_LOGIN = "Renewed-Login";

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Map<String, ObjectNode> items = new LinkedHashMap<>();
    private final Map<String, Integer> counters = new TreeMap<>();
    /** The one cookie of each jar. */
    private final Map<String, String> cookies = new TreeMap<>();

    private final List<Handler> handlers;
    private final List<String> log = new ArrayList<>();
    private Instant now = Instant.parse("2027-06-01T12:00:00Z");

    /** @param line a regular expression for the method and the path */
    record Handler(String line, Function<Call, Reply> answer) {}

    record Reply(int status, JsonNode body, Map<String, String> headers) {
        static Reply of(int status, Object body) {
            return new Reply(status, body instanceof JsonNode json ? json.deepCopy() : Trees.json(body), Map.of());
        }

        Reply with(String header, String value) {
            return new Reply(status, body, Map.of(header, value));
        }
    }

    FakeService(List<Handler> handlers) {
        this.handlers = handlers;
    }

    /** The templates of all requests so far, one in each line. */
    String log() {
        return String.join("\n", log) + "\n";
    }

    void restart() {
        items.clear();
        counters.clear();
    }

    /** One request, with the service's data. */
    final class Call {
        final String method;
        final String path;
        final ObjectNode body;
        private final ObjectNode parameters = Json.object();
        private final Iterator<Handler> remaining = handlers.iterator();

        private Call(JsonNode keys) {
            String[] line = keys.path("http").asString().split("[ ?]", 3);
            method = line[0];
            path = line[1];
            body = keys.path(Request.BODY) instanceof ObjectNode fields ? fields : Json.object();
            UrlText.fields(line.length > 2 ? line[2] : "")
                    .forEach(each -> parameters.put(each.getKey(), each.getValue()));
            keys.path(Request.HEADERS).forEachEntry(parameters::set);
        }

        /** A field of the body or the query, or a header. */
        String text(String name) {
            return Values.text(body.has(name) ? body.get(name) : parameters.path(name));
        }

        void addHeader(String name, String value) {
            if (!parameters.has(name)) {
                parameters.put(name, value);
            }
        }

        int number(String name, int otherwise) {
            return text(name).matches("-?\\d{1,9}") ? Integer.parseInt(text(name)) : otherwise;
        }

        /** The outermost item of the path. */
        ObjectNode item() {
            return item(path.replaceFirst("^(/[^/]+/[^/]+).*", "$1"));
        }

        ObjectNode item(String at) {
            return items.getOrDefault(at, Json.object());
        }

        List<ObjectNode> list(String collection) {
            return items.entrySet().stream()
                    .filter(item -> parent(item.getKey()).equals(collection))
                    .map(Map.Entry::getValue)
                    .toList();
        }

        /** Whether no item of a collection has this value. */
        boolean lacks(String collection, String field, String value) {
            return list(collection).stream()
                    .noneMatch(item -> Values.text(item.path(field)).equals(value));
        }

        /** How many items of the request's collection have its values in these fields. */
        long countEqual(String... fields) {
            return list(path).stream()
                    .filter(item ->
                            Stream.of(fields).allMatch(name -> item.path(name).equals(body.path(name))))
                    .count();
        }

        Instant now() {
            return now;
        }

        /** Leaves the request to the next handler. */
        Reply proceed() {
            while (remaining.hasNext()) {
                Handler handler = remaining.next();
                if ((method + " " + path).matches(handler.line)) {
                    return handler.answer.apply(this);
                }
            }
            return at(method, path.replaceFirst("/$", ""));
        }

        /** Does what is usual for this method and path, with the request's body. */
        Reply at(String verb, String target) {
            ObjectNode item = items.get(target);
            ObjectNode owner = items.get(parent(target));
            String word = target.substring(target.lastIndexOf('/') + 1);
            if (item != null) {
                if (verb.equals("DELETE")) {
                    items.remove(target);
                }
                return Reply.of(200, item.setAll(body));
            }
            if (verb.equals("PUT")) {
                items.put(target, body);
                return Reply.of(201, body);
            }
            if (Words.isPlural(word) && (owner != null || parent(target).isEmpty())) {
                return verb.equals("POST")
                        ? create(target, word)
                        : Reply.of(200, Json.array().addAll(list(target)));
            }
            if (owner != null && !verb.equals("GET")) {
                return Reply.of(200, owner.put(word, verb.equals("POST")).setAll(body));
            }
            return Reply.of(404, "Not found");
        }

        private Reply create(String collection, String kind) {
            int id = counters.merge(kind, 1, Integer::sum);
            items.put(collection + "/" + id, body.put("id", id));
            return Reply.of(201, body);
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    @Override
    public HttpProbe.Answer send(JsonNode keys, JsonNode known, long unique, int choice) {
        assertNoPredicateSends();
        String body = keys.has(Request.BODY) ? " " + YamlText.flow(Trees.of(keys.get(Request.BODY))) : "";
        String line = TemplateText.shortened(keys.path("http").asString()) + body;
        log.add(line);
        String jar = keys.path(HttpProbe.COOKIE_JAR).asString("");
        Call call = new Call(HttpProbe.fill(keys, known.asObject().put("unique", unique), choice));
        call.addHeader("Cookie", cookies.getOrDefault(jar, ""));
        Reply reply = call.proceed();
        ObjectNode variables =
                Json.object().put("unique", unique).put("status", reply.status).set("reply", reply.body);
        ObjectNode headers = variables.putObject("headers");
        reply.headers.forEach((name, value) -> headers.put(name, value).put(name.toLowerCase(Locale.ROOT), value));
        String text = reply.body.isString() ? reply.body.asString() : reply.body.toString();
        if (headers.has("Set-Cookie")) {
            cookies.put(jar, headers.get("Set-Cookie").asString());
            variables.putObject("cookies").put("sid", cookies.get(jar));
        }
        if (text.startsWith("<")) {
            headers.put("content-type", "text/html");
            ObjectNode html = variables.putObject("html");
            HtmlPage.of(text).controls().forEach(control -> html.put(control.name(), control.value()));
        }
        boolean isOk = keys.has("ok")
                ? Values.texts(keys.get("ok")).contains(String.valueOf(reply.status))
                : reply.status / 100 == 2;
        return new HttpProbe.Answer(reply.status, isOk, line, text, variables, headers.has(RENEWED_LOGIN));
    }

    /** Whoever reorders conditions must not thereby change what the service gets. */
    private static void assertNoPredicateSends() {
        List<StackWalker.StackFrame> predicates =
                STACK.walk(frames -> frames.takeWhile(frame -> frame.getDeclaringClass() != Rule.class)
                        .filter(frame -> frame.getClassName().startsWith(Probe.class.getPackageName()))
                        .filter(frame -> frame.getMethodType().unwrap().returnType() == boolean.class)
                        .toList());
        assertEquals(List.of(), predicates, "A predicate has sent a request.");
    }

    @Override
    public Optional<String> logIn() {
        return Optional.ofNullable(items.get("/password")).map(changed -> "the login got status 401");
    }

    @Override
    public Map<String, Object> captured() {
        return Map.of();
    }

    @Override
    public void sleep(Duration time) {
        now = now.plus(time);
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public int nodeCount() {
        return 2;
    }
}
