package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which segments of the recorded paths are ids. It has to see the requests in their order. */
final class Routes {
    private static final Pattern EXTENSION = Pattern.compile("\\.(json|html|xml)$");
    private static final Pattern PAGE_WORD = Pattern.compile("api|new|add|create|edit|delete|search|settings|me");

    private final Description description;
    private final Credentials credentials;
    /** The beginnings of paths that have occurred as fixed words, which a later item of the same name does not change. */
    private final Set<String> fixed = new LinkedHashSet<>();
    /** The name of the parameter that follows each beginning of a path. */
    private final Map<String, String> parameters = new LinkedHashMap<>();
    /** The field of each name or id that a write has sent or received. */
    private final Map<String, String> written = new LinkedHashMap<>();
    /** The field of each name or id that a read has shown, by the noun of its list and the value. */
    private final Map<List<String>, String> listed = new LinkedHashMap<>();

    /** The fields with ids in the first POST to each path. */
    private final Map<String, List<String>> firstIds = new LinkedHashMap<>();

    /** The name of the first GraphQL operation that selects each field. */
    private final Map<String, String> firstNames = new LinkedHashMap<>();

    Routes(Description description, Credentials credentials) {
        this.description = description;
        this.credentials = credentials;
    }

    Call call(Exchange exchange) {
        Call call = description
                .match(exchange)
                .map(match -> described(exchange, match))
                .orElseGet(() -> inferred(exchange));
        learn(call);
        return call;
    }

    private static Call described(Exchange exchange, Description.Match match) {
        String path = match.operation().path().replaceFirst("/$", "")
                + (exchange.path().endsWith("/") ? "/" : "");
        return new Call(exchange, path, exchange.variant(), match.arguments());
    }

    private Call inferred(Exchange exchange) {
        StringBuilder path = new StringBuilder();
        List<Call.Argument> arguments = new ArrayList<>();
        String previous = "";
        for (String segment : exchange.segments()) {
            String stem = EXTENSION.matcher(segment).replaceFirst("");
            String value = UrlText.decoded(stem);
            Optional<String> field = fixed.contains(path + "/" + segment) ? Optional.empty() : idField(previous, value);
            if (field.isPresent()) {
                String name = parameters.computeIfAbsent(path.toString(), key -> unusedName(field.get(), arguments));
                arguments.add(new Call.Argument(name, previous, value));
                path.append("/{").append(name).append('}').append(segment.substring(stem.length()));
                previous = "";
            } else {
                fixed.add(path.append('/').append(segment).toString());
                previous = segment;
            }
        }
        return new Call(exchange, path.toString(), variant(exchange, path.toString()), arguments);
    }

    /** One form, in one page, often creates an item if it has no id, and otherwise edits it. */
    private String variant(Exchange exchange, String path) {
        if (exchange.graphQl().isPresent()) {
            // Different operations can begin with one field, such as viewer.
            String name = exchange.selectors().getOrDefault("operationName", exchange.variant());
            return firstNames.computeIfAbsent(exchange.variant(), field -> name).equals(name)
                    ? exchange.variant()
                    : name;
        }
        if (!exchange.method().equals("POST") && !exchange.isPage()) {
            return exchange.variant();
        }
        boolean isJson = exchange.request().type().contains("json");
        List<String> ids = exchange.fields().stream()
                .filter(field ->
                        field.steps().size() == 1 && !field.text().matches("0?") && !credentials.areIn(field.name()))
                .map(Leaf::name)
                .filter(name -> isJson ? name.equals("id") : Names.isPlainId(name))
                .toList();
        if (firstIds.computeIfAbsent(path + " " + exchange.variant(), key -> ids)
                .equals(ids)) {
            return exchange.variant();
        }
        return Words.of(exchange.variant() + (ids.isEmpty() ? " without id" : " with " + ids));
    }

    private Optional<String> idField(String previous, String value) {
        boolean isApiVersion = previous.matches("api|rest") && value.matches("[\\d.-]{1,10}");
        if (value.isEmpty() || isApiVersion || PAGE_WORD.matcher(value).matches()) {
            return Optional.empty();
        }
        if (value.matches("\\d+")) {
            return Optional.of("id");
        }
        return Optional.ofNullable(written.getOrDefault(value, listed.get(List.of(Names.noun(previous), value))))
                .or(() -> Optional.of("id").filter(id -> Names.looksGenerated(value) || credentials.areIn(value)));
    }

    private static String unusedName(String field, List<Call.Argument> earlier) {
        String name = Words.of(field).isEmpty() ? "id" : Words.of(field).replace('-', '_');
        return earlier.stream().anyMatch(argument -> argument.name().equals(name)) ? name + (earlier.size() + 1) : name;
    }

    private void learn(Call call) {
        Exchange exchange = call.exchange();
        Stream<Leaf> received = Leaf.all(exchange.response().body()).stream().filter(field -> Names.isId(field.name()));
        if (exchange.isRead()) {
            String noun = call.noun();
            received.forEach(field -> listed.putIfAbsent(List.of(noun, field.text()), field.name()));
            return;
        }
        received.filter(field -> !field.isInList()).forEach(field -> written.putIfAbsent(field.text(), field.name()));
        if (exchange.method().equals("POST")) {
            // Any field of a new item, whatever its name, may address it below its collection.
            String noun = call.noun();
            Leaf.all(exchange.response().body()).stream()
                    .filter(field -> !field.isInList() && !field.text().matches("[a-z]*"))
                    .forEach(field -> listed.putIfAbsent(List.of(noun, field.text()), field.name()));
        }
        for (Leaf field : exchange.fields()) {
            if (Names.isId(field.name()) && !field.isInList()) {
                written.putIfAbsent(field.text(), field.name());
            }
            // A server may make the slug of a new page from its title.
            String slug = Words.of(field.text().toLowerCase(Locale.ROOT));
            if (!exchange.segments().contains(slug)
                    && !field.text().startsWith("/")
                    && (exchange.redirectPath() + "/").contains("/" + slug + "/")) {
                written.putIfAbsent(slug, "slug");
            }
        }
    }
}
