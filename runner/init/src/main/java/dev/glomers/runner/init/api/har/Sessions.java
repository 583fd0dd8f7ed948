package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Placeholder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out which user has sent each request, by following tokens and cookies from the responses to passwords. */
final class Sessions {
    /** A larger body with a password has settings. */
    private static final int MAX_FIELDS = 25;

    private static final int MIN_TOKEN_LENGTH = 6;

    /** The request that has started the session of each request, by the index of the latter. */
    private final Map<Integer, Exchange> starts = new TreeMap<>();

    private final List<Exchange> writes;

    Sessions(List<Exchange> exchanges) {
        writes = exchanges.stream().filter(each -> !each.isRead()).toList();
        Map<String, Exchange> issuers = new TreeMap<>();
        for (Exchange exchange : exchanges) {
            List<String> sent = sentTokens(exchange).toList();
            sent.stream()
                    .map(issuers::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(start -> starts.put(exchange.index(), start));
            // A response within a session may renew its cookie.
            startOf(exchange)
                    .ifPresent(start ->
                            exchange.response().cookies().values().forEach(cookie -> issuers.put(cookie, start)));
            if (password(exchange).isPresent()) {
                Exchange.Message response = exchange.response();
                Stream.of(
                                Leaf.all(response.body()).stream().map(Leaf::text),
                                tokens(response),
                                Stream.of(response.text().strip()))
                        .flatMap(each -> each)
                        .filter(token -> !sent.contains(token))
                        .forEach(token -> issuers.put(token, exchange));
                if (LoginNames.isLoginPath(exchange.action())) {
                    // A server may keep the cookie, and change whose session it is.
                    exchange.request().cookies().values().forEach(cookie -> issuers.put(cookie, exchange));
                }
            }
        }
    }

    private static Stream<String> sentTokens(Exchange exchange) {
        return tokens(exchange.request()).filter(token -> token.length() >= MIN_TOKEN_LENGTH);
    }

    private static Stream<String> tokens(Exchange.Message message) {
        Stream<String> inHeaders = message.headers().entrySet().stream()
                .filter(header -> !Names.isBrowserHeader(header.getKey()) && Names.isCredentialHeader(header.getKey()))
                .map(header -> header.getValue().substring(header.getValue().indexOf(' ') + 1));
        return Stream.concat(inHeaders, message.cookies().values().stream());
    }

    /** The login or the sign-up whose token the request sends. */
    Optional<Exchange> startOf(Exchange exchange) {
        return Optional.ofNullable(starts.get(exchange.index()));
    }

    /** Whether the request sends a password outside any session, in a recording that has sessions. */
    boolean isAnonymousEntry(Exchange exchange) {
        return !starts.isEmpty()
                && sentTokens(exchange).findAny().isEmpty()
                && password(exchange).isPresent();
    }

    /** The start of a session of the user who has sent the most kinds of writes. */
    Optional<Exchange> busiest() {
        Map<List<String>, Exchange> firstStarts = new LinkedHashMap<>();
        Map<List<String>, Set<String>> kinds = new LinkedHashMap<>();
        for (Exchange write : writes) {
            startOf(write)
                    .filter(start -> !names(start).isEmpty() && !start.action().equals(write.action()))
                    .ifPresent(start -> {
                        firstStarts.putIfAbsent(names(start), start);
                        kinds.computeIfAbsent(names(start), user -> new TreeSet<>())
                                .add(write.kind());
                    });
        }
        return kinds.entrySet().stream()
                .max(Comparator.comparing(user -> user.getValue().size()))
                .map(user -> firstStarts.get(user.getKey()));
    }

    static Optional<String> password(Exchange exchange) {
        List<Leaf> fields = exchange.fields();
        return fields.stream()
                .filter(field -> fields.size() <= MAX_FIELDS
                        && exchange.method().equals("POST")
                        && Names.isPassword(field.name()))
                .map(Leaf::text)
                .findFirst();
    }

    /** Whether a sign-up or a login has a name of the user of another one. */
    static boolean areOfOneUser(Exchange one, Exchange other) {
        List<String> names = names(other);
        return one.index() == other.index()
                || password(one).isPresent()
                        && one.fields().stream().map(Leaf::text).anyMatch(names::contains);
    }

    /** The user's name and address in a sign-up or a login. If no field has a usual name, it is the one before the password. */
    static List<String> names(Exchange exchange) {
        List<Leaf> fields = exchange.fields();
        Set<String> selectors = exchange.selectors().keySet();
        Predicate<Leaf> mayBeName = field -> !field.text().isEmpty()
                && !Names.isCredential(field.name())
                && !selectors.contains(field.name())
                && !field.name().equals("grant_type");
        List<String> named = fields.stream()
                .filter(mayBeName)
                .filter(field -> Placeholder.ofField(field.name()).isPresent())
                .map(Leaf::text)
                .toList();
        return named.isEmpty()
                ? fields.stream()
                        .takeWhile(field -> !Names.isPassword(field.name()))
                        .filter(mayBeName)
                        .map(Leaf::text)
                        .reduce((earlier, later) -> later)
                        .stream()
                        .toList()
                : named;
    }
}
