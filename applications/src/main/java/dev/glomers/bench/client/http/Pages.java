package dev.glomers.bench.client.http;

import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The key {@code pages} of a request: how a client finds the next page of a list.
 *
 * @param next the next URL or cursor in a response; only for those kinds
 * @param parameter the query parameter that takes the cursor, the number or the offset
 */
record Pages(Kind kind, Template next, String parameter) {
    private static final String KEY = "pages";
    private static final Template NO_VALUE = values -> null;

    /** The names of fields and headers by which services announce further pages. */
    private static final Pattern MORE =
            Pattern.compile("(?i)(x-)?next([_-]?(page|cursor|token|url|link|offset)\\w*)?|has_?(more|next)\\w*");

    enum Kind {
        NONE,
        LINK,
        URL,
        CURSOR,
        NUMBER,
        OFFSET;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Pages read(RequestSource source) {
        Yaml written = source.keys().get(KEY).orElse(null);
        if (written == null) {
            return new Pages(Kind.LINK, NO_VALUE, "");
        }
        if (!source.isReadOnly()) {
            source.keys()
                    .key(KEY)
                    .refuse("pages of a request that is not read-only", "a read", "write read-only: true");
        }
        String expected = "link, none, or a map with one of url, cursor, number and offset";
        if (!(written instanceof Yaml.Mapping map)) {
            Kind kind = written.asParsed(
                            expected,
                            text -> Stream.of(Kind.LINK, Kind.NONE)
                                    .filter(each -> each.label().equals(text))
                                    .findFirst())
                    .orElse(Kind.NONE);
            return new Pages(kind, NO_VALUE, "");
        }
        map.allowOnly(WorkloadKeys.table(KEY).names());
        List<Kind> kinds = Stream.of(Kind.URL, Kind.CURSOR, Kind.NUMBER, Kind.OFFSET)
                .filter(each -> map.has(each.label()))
                .toList();
        if (kinds.size() != 1) {
            map.position().refuseAsConsequence(map.describe(), expected, "");
            return new Pages(Kind.NONE, NO_VALUE, "");
        }
        return read(kinds.get(0), map);
    }

    private static Pages read(Kind kind, Yaml.Mapping map) {
        String name = "the name of a query parameter";
        Yaml value = map.get(kind.label()).orElseThrow();
        if (kind != Kind.CURSOR && map.has("parameter")) {
            map.key("parameter").refuse("a parameter without cursor", "only " + kind.label(), "");
        }
        if (kind == Kind.NUMBER || kind == Kind.OFFSET) {
            return new Pages(
                    kind,
                    NO_VALUE,
                    value.asParsed(
                                    name + ", such as page",
                                    text -> Optional.of(text).filter(it -> it.matches("[A-Za-z_$][^\\s=&]*")))
                            .orElse(""));
        }
        if (!(value instanceof Yaml.Scalar text && text.text().contains("$"))) {
            value.refuse("a part of the response, such as $reply.next", "");
        }
        Template next = new TemplateReader(List.of(Template.REPLY, Template.HEADERS), Map.of(), false).read(value);
        Optional<Yaml> parameter =
                kind == Kind.CURSOR ? map.required("parameter", name + " for the cursor", "") : Optional.empty();
        return new Pages(
                kind, next, parameter.flatMap(each -> each.asText(name)).orElse(""));
    }

    /** Whether the client tries a next page without having been told that there is one. */
    boolean guesses() {
        return kind == Kind.NUMBER || kind == Kind.OFFSET;
    }

    /**
     * The path and the query of the next page. Empty after the last page.
     *
     * @param target those of this page
     * @param items how many this page has
     */
    Optional<String> after(String target, HttpResponse response, int items) {
        return switch (kind) {
            case NONE -> Optional.empty();
            case LINK -> nextLink(target, response).map(url -> UriReference.resolve(target, url));
            case URL -> nextIn(response).map(url -> UriReference.resolve(target, url));
            case CURSOR -> nextIn(response).map(cursor -> withParameter(target, cursor));
            case NUMBER ->
                items == 0 ? Optional.empty() : Optional.of(withParameter(target, "" + (numberIn(target, 1) + 1)));
            case OFFSET ->
                items == 0 ? Optional.empty() : Optional.of(withParameter(target, "" + (numberIn(target, 0) + items)));
        };
    }

    private static Optional<String> nextLink(String target, HttpResponse response) {
        return LinkHeader.parse(response.message().header("link")).stream()
                .filter(link -> link.relates("next", target))
                .map(LinkHeader.Link::reference)
                .findFirst();
    }

    /** Of a list, such as the ids of the page's items, the last element counts. */
    private Optional<String> nextIn(HttpResponse response) {
        Map<String, @Nullable Object> variables = new TreeMap<>();
        response.addVariables(variables);
        Object value = next.with(variables);
        if (value instanceof List<?> list) {
            value = list.isEmpty() ? null : list.get(list.size() - 1);
        }
        return value == null || value.equals("") || value.equals(false)
                ? Optional.empty()
                : Optional.of(TemplateReader.asText(value));
    }

    private long numberIn(String target, long byDefault) {
        List<String> values = UrlEncoding.decodeForm(query(target)).getOrDefault(parameter, List.of());
        return !values.isEmpty() && Template.value(values.get(0)) instanceof Long number ? number : byDefault;
    }

    private String withParameter(String target, String value) {
        List<String> fields = new ArrayList<>(List.of(query(target).split("&", -1)));
        fields.removeIf(
                field -> field.isEmpty() || UrlEncoding.decodeForm(field).containsKey(parameter));
        fields.add(UrlEncoding.ofValue(parameter) + "=" + UrlEncoding.ofValue(value));
        return target.split("\\?", 2)[0] + "?" + String.join("&", fields);
    }

    private static String query(String target) {
        int start = target.indexOf('?');
        return start < 0 ? "" : target.substring(start + 1);
    }

    /**
     * Says what in a response suggests that the list goes on, although the client has found no next page.
     *
     * @param total the number of items that the client has read; empty after several pages, since the list may have grown meanwhile
     */
    Optional<String> signOfMore(HttpMessage response, JsonNode body, OptionalInt total) {
        if (kind == Kind.NONE || guesses()) {
            return Optional.empty();
        }
        if (Template.value(response.header("x-total-count")) instanceof Long count
                && total.isPresent()
                && count > total.getAsInt()) {
            return Optional.of(
                    "$headers.x-total-count is " + count + ", and the read has " + total.getAsInt() + " items");
        }
        ObjectNode headers = Json.object();
        response.headers().forEach(headers::put);
        return signIn(headers, "$headers", 0).or(() -> signIn(body, "$reply", 1));
    }

    private static Optional<String> signIn(JsonNode object, String path, int depth) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            String name = path + "." + field.getKey();
            if (MORE.matcher(field.getKey()).matches()
                    && value.isValueNode()
                    && !value.isNull()
                    && !List.of("", "0", "false").contains(value.asString(""))) {
                return Optional.of(QuotedOutput.of(name + " is " + Json.text(value)));
            }
            Optional<String> inner = depth > 0 ? signIn(value, name, depth - 1) : Optional.empty();
            if (inner.isPresent()) {
                return inner;
            }
        }
        return Optional.empty();
    }
}
