package dev.glomers.runner.init.api;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How clients log in. The requests and headers are templates in the syntax of a workload.
 *
 * @param registration the requests of {@code setup} that create the user
 * @param requests those of {@code login}
 * @param headers those that all requests need
 */
public record Login(
        List<Map<String, Object>> registration, List<Map<String, Object>> requests, Map<String, Object> headers) {
    public static final Login NONE = new Login(List.of(), List.of(), Map.of());
    /** The most common way, for a service that refuses requests and does not say what it expects. */
    public static final Login UNKNOWN =
            new Login(List.of(), List.of(), Map.of("Authorization", "Bearer " + Placeholder.TOKEN));

    /** A whole text in capitals, or such a string in a GraphQL document. */
    private static final Pattern WORD = Pattern.compile("(?<![^\"])[A-Z]++(?![^\"])");

    /** The names of the {@link Placeholder}s that the user has to replace. */
    public List<String> placeholders() {
        List<String> texts = texts(List.of(registration, requests, headers)).toList();
        return Stream.of(Placeholder.values())
                .map(Placeholder::name)
                .filter(word -> texts.stream().anyMatch(text -> text.matches("(.*[ =/\"])?" + word + "([&/\"].*)?")))
                .toList();
    }

    private static Stream<String> texts(Object template) {
        if (template instanceof Map<?, ?> map) {
            return map.values().stream().flatMap(Login::texts);
        }
        return template instanceof List<?> list ? list.stream().flatMap(Login::texts) : Stream.of(template.toString());
    }

    /** Whether the sign-up and the login are single requests to an API, and no forms of pages. */
    public boolean isPlain() {
        return registration.size() <= 1
                && requests.size() <= 1
                && requests.stream().noneMatch(request -> request.containsKey("ok"));
    }

    /** Whether each round may be able to get a user of its own. With forms, the session must need only cookies. */
    public boolean suitsRounds() {
        return isPlain() || !registration.isEmpty() && headers.isEmpty();
    }

    public boolean isComplete() {
        return placeholders().isEmpty();
    }

    /** Fills in a user, if there is a registration that can create one. */
    public Login withInventedUser() {
        if (registration.isEmpty()) {
            return this;
        }
        // If the sign-up is the only way into a session, each login needs a new user.
        return registration.equals(requests)
                ? new Login(List.of(), requests, headers).withInventedUser("tester${process}")
                : withInventedUser("tester");
    }

    /** @param name a template */
    private Login withInventedUser(String name) {
        Map<String, String> user = Map.of(
                Placeholder.USER.name(),
                name,
                Placeholder.EMAIL.name(),
                name + "@example.com",
                Placeholder.PASSWORD.name(),
                "Example-phrase-71");
        UnaryOperator<Map<String, Object>> fill = request -> Values.withTexts(
                request,
                text -> WORD.matcher(text)
                        .replaceAll(word -> Matcher.quoteReplacement(user.getOrDefault(word.group(), word.group()))));
        return new Login(
                registration.stream().map(fill).toList(),
                requests.stream().map(fill).toList(),
                headers);
    }
}
