package dev.glomers.runner.init;

import dev.glomers.bench.client.http.UrlEncoding;
import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.GraphQl;
import dev.glomers.runner.init.api.Operation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request of the generated workload. Its strings are {@link Templates}.
 *
 * @param path includes the base path
 * @param input a tree with {@link #QUERY}, {@link #HEADERS} and {@link #BODY}, which are all optional
 * @param after the requests that must precede it, besides those whose variables it uses
 * @param handling its other keys in the workload, such as {@code pages} and {@code result}
 */
record Request(
        String name, Operation operation, String path, Object input, List<String> after, Map<String, Object> handling) {
    static final String QUERY = "query";
    static final String HEADERS = "headers";
    static final String BODY = "send";
    static final String READ_ONLY = "read-only";

    Request(Operation operation, String path, Object input) {
        this("", operation, path, input, List.of(), Map.of());
    }

    static List<String> namesOf(List<Request> requests) {
        return requests.stream().map(Request::name).toList();
    }

    Request named(String other) {
        return new Request(other, operation, path, input, after, handling);
    }

    Request withPath(String other) {
        return new Request(name, operation, other, input, after, handling);
    }

    Request withInput(Object other) {
        return new Request(name, operation, path, other, after, handling);
    }

    /** Sets a part of the input, or removes it if the value is null. */
    Request with(List<String> pointer, @Nullable Object value) {
        return withInput(Trees.with(input, pointer, value));
    }

    Request withBody(Object body) {
        return with(List.of(BODY), body);
    }

    /** The fields of the body, before any encoding. */
    Object fields() {
        return Trees.at(input, List.of(BODY)).orElse(Map.of());
    }

    Request following(List<String> others) {
        return withAfter(Stream.concat(after.stream(), others.stream()));
    }

    Request notFollowing(String other) {
        return withAfter(after.stream().filter(each -> !each.equals(other)));
    }

    private Request withAfter(Stream<String> names) {
        return new Request(name, operation, path, input, names.distinct().toList(), handling);
    }

    Request handled(String key, Object value) {
        return new Request(
                name, operation, path, input, after, Trees.children(Trees.with(handling, List.of(key), value)));
    }

    Request withVariables(UnaryOperator<String> names) {
        return new Request(
                name,
                operation,
                Templates.renamed(path, names).toString(),
                Templates.renamed(input, names),
                after.stream().map(names).toList(),
                handling);
    }

    /** The names in {@link #after}, and those of all variables. */
    Set<String> variables() {
        Set<String> names = new LinkedHashSet<>(after);
        names.addAll(Templates.variables(List.of(path, input)));
        return names;
    }

    /** Whether the path or a field has this template. */
    boolean names(Object id) {
        return path.contains(id.toString()) || Trees.scalars(input).containsValue(id);
    }

    boolean is(String method) {
        return operation.is(method);
    }

    boolean isRead() {
        return !operation.isWriting() || handling.containsKey(READ_ONLY);
    }

    /** For a request that has turned out to change nothing, whatever its method. */
    Request asRead() {
        return handled(READ_ONLY, true);
    }

    boolean hasPassword() {
        return Field.in(this).stream().anyMatch(field -> field.isPassword() && field.isSentIn(this));
    }

    /** The keys of a workload that say what is sent, and which responses acknowledge it. */
    Map<String, Object> keys() {
        Map<String, Object> keys = new LinkedHashMap<>(Map.of("http", operation.method() + " " + target()));
        if (handling.containsKey(HttpProbe.COOKIE_JAR)) {
            keys.put(HttpProbe.COOKIE_JAR, handling.get(HttpProbe.COOKIE_JAR));
        }
        if (!headers().isEmpty()) {
            keys.put(HEADERS, headers());
        }
        body().ifPresent(body -> keys.put(BODY, body));
        if (!ok().isEmpty()) {
            keys.put("ok", ok());
        }
        return keys;
    }

    boolean isUpdate() {
        return is("PUT") || is("PATCH");
    }

    /** The path with the query. */
    String target() {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        Trees.scalars(part(QUERY))
                .forEach((pointer, value) ->
                        query.add(UrlEncoding.ofValue(Trees.field(pointer)) + "=" + Templates.inUrl(value)));
        return path + query;
    }

    Map<String, Object> headers() {
        Map<String, Object> headers = part(HEADERS);
        operation
                .body()
                .filter(declared -> body().isPresent() && !declared.mediaType().equals("application/json"))
                .ifPresent(declared -> headers.putIfAbsent(
                        "Content-Type",
                        Templates.literal(declared.isMultipart() ? Multipart.TYPE : declared.mediaType())));
        return headers;
    }

    Optional<Object> body() {
        Optional<Body> multipart = operation.body().filter(Body::isMultipart);
        return Trees.at(input, List.of(BODY))
                .map(body -> multipart.isPresent()
                        ? Multipart.of(body, multipart.get().schema())
                        : GraphQl.withLiteralsInPlace(body));
    }

    /** The statuses that acknowledge it. If there are none, each 2xx status does. */
    List<Object> ok() {
        boolean redirects = operation.statuses().stream().anyMatch(status -> status == 302 || status == 303);
        return operation.isWriting() && redirects ? List.copyOf(operation.statuses()) : List.of();
    }

    private Map<String, Object> part(String key) {
        return Trees.children(Trees.children(input).get(key));
    }
}
