package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.GraphQl;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The requests of a login or a registration. A request that needs a token brings in the request that provides it. */
final class LoginSteps {
    private static final int MAX_STEPS = 12;
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z-]{1,20} (?=\\S)");

    private final String prefix;
    private final Map<String, Placeholder> userNames;
    private final Credentials credentials;
    private final Sessions sessions;
    private final Tokens tokens;
    /** By their positions in the recording. */
    private final Map<Integer, Step> steps = new TreeMap<>();

    private final Set<String> variables = new LinkedHashSet<>();

    /** @param variables by what they capture */
    private record Step(Map<String, Object> request, Map<Object, String> variables) {}

    /** @param prefix begins the names of the variables */
    LoginSteps(String prefix, Account account, Credentials credentials, Tokens tokens) {
        this.prefix = prefix;
        this.userNames = account.names();
        this.credentials = credentials;
        this.sessions = account.sessions();
        this.tokens = tokens;
    }

    void add(Exchange exchange) {
        step(exchange);
    }

    private Step step(Exchange exchange) {
        Step step = steps.get(exchange.index());
        if (step == null) {
            step = new Step(new LinkedHashMap<>(), new LinkedHashMap<>());
            steps.put(exchange.index(), step);
            step.request.putAll(request(exchange));
        }
        return step;
    }

    /** Returns the name of the variable, which has this word in it. */
    String capture(Tokens.Origin origin, String word) {
        return step(origin.exchange()).variables.computeIfAbsent(origin.capture(), capture -> {
            String name = prefix + "-" + word;
            for (int number = 2; !variables.add(name); number++) {
                name = prefix + "-" + word + "-" + number;
            }
            return name;
        });
    }

    /** The variable with a token that this request sends; empty if no response provides it. */
    Optional<String> variable(Exchange user, Leaf token, boolean isHeader) {
        if (steps.size() >= MAX_STEPS || token.text().isEmpty()) {
            return Optional.empty();
        }
        boolean isCsrf = Names.isCsrf(token.name());
        return tokens.find(user, token.text())
                .or(() -> isCsrf ? tokens.assume(user, token, isHeader) : Optional.empty())
                .filter(origin -> !credentials.areIn(origin.capture().toString().replaceAll("[=:>]", " ")))
                .map(origin -> capture(origin, isCsrf ? "csrf" : "token"));
    }

    private String token(Exchange user, Leaf token, boolean isHeader) {
        return variable(user, token, isHeader).map(name -> "${" + name + "}").orElse(Placeholder.TOKEN.name());
    }

    /** The template for a header that has a credential. */
    String credentialHeader(Exchange user, String name) {
        String value = user.request().header(name);
        Matcher word = SCHEME.matcher(value);
        String scheme = Words.of(name).endsWith("authorization") && word.lookingAt() ? word.group() : "";
        return scheme
                + (scheme.equalsIgnoreCase("Basic ")
                        ? Placeholder.CREDENTIALS.name()
                        : token(user, new Leaf(List.of(name), value.substring(scheme.length())), true));
    }

    private Map<String, Object> request(Exchange exchange) {
        Map<String, Object> request = new LinkedHashMap<>(Map.of("http", exchange.method() + " " + target(exchange)));
        Map<String, Object> headers = new LinkedHashMap<>();
        Traffic.ownHeaders(exchange).forEach((name, value) -> {
            if (Names.isCredentialHeader(name)) {
                headers.put(name, credentialHeader(exchange, name));
            } else {
                credentials
                        .shown(new Leaf(List.of(name), value))
                        .ifPresent(text -> headers.put(name, Values.literal(text)));
            }
        });
        // A test's client may still have the token of its previous user.
        if (sessions.startOf(exchange).isPresent()) {
            headers.values().removeIf(value -> value.toString().endsWith(" " + Placeholder.TOKEN));
        }
        request.put("headers", headers);
        Values.of(exchange.request().body()).ifPresent(body -> {
            // A client cannot send a map in several parts, and frameworks take either kind of form.
            String type = exchange.request().type().replace(Body.MULTIPART, Body.FORM);
            if (!type.isEmpty() && !type.equals(Body.JSON)) {
                headers.put("Content-Type", type);
            }
            request.put("send", GraphQl.withLiteralsInPlace(template(exchange, "", body)));
        });
        if (exchange.status() >= 300 || exchange.response().type().contains("html")) {
            request.put("ok", exchange.status());
        }
        return request;
    }

    private String target(Exchange exchange) {
        String path = exchange.segments().stream()
                .map(segment -> credentials.areIn(UrlText.decoded(segment))
                        ? text(exchange, new Leaf(List.of(), UrlText.decoded(segment)))
                        : Values.literal(segment))
                .collect(Collectors.joining("/", "/", ""));
        String query = Leaf.all(exchange.query()).stream()
                .filter(field -> !credentials.areIn(field.name()))
                .map(field -> UrlText.encoded(field.name()) + "="
                        + credentials.shown(field).map(UrlText::encoded).orElseGet(() -> text(exchange, field)))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    private Object template(Exchange exchange, String name, Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> fields = new LinkedHashMap<>();
            map.forEach((key, field) -> fields.put(key.toString(), template(exchange, key.toString(), field)));
            fields.keySet().removeIf(Names::looksRandom);
            return fields;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(item -> template(exchange, name, item)).toList();
        }
        String text =
                value instanceof Boolean ? value.toString() : text(exchange, new Leaf(List.of(name), value.toString()));
        return text.equals(value.toString()) ? value : text;
    }

    private String text(Exchange exchange, Leaf field) {
        if (field.text().isEmpty() || field.name().equals("grant_type")) {
            return Values.literal(field.text());
        }
        Placeholder user = userNames.get(field.text());
        if (user != null && !Names.isPassword(field.name())) {
            return user.name();
        }
        // The field that repeats a password can have any name.
        if (exchange.fields().stream()
                .anyMatch(
                        other -> Names.isPassword(other.name()) && other.text().equals(field.text()))) {
            return Placeholder.PASSWORD.name();
        }
        return credentials.shown(field).map(Values::literal).orElseGet(() -> token(exchange, field, false));
    }

    /** @param common the workload's headers, which a request need not repeat */
    List<Map<String, Object>> requests(Map<String, Object> common) {
        List<Map<String, Object>> requests = new ArrayList<>();
        for (Step step : steps.values()) {
            Map<String, Object> request = new LinkedHashMap<>(step.request);
            if (request.get("headers") instanceof Map<?, ?> headers) {
                headers.entrySet().removeIf(common.entrySet()::contains);
            }
            Map<String, Object> captures = new LinkedHashMap<>();
            step.variables.forEach((capture, name) -> captures.put(name, capture));
            request.put("capture", captures);
            request.remove("headers", Map.of());
            request.remove("capture", Map.of());
            requests.add(request);
        }
        return requests;
    }
}
