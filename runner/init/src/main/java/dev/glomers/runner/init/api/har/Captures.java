package dev.glomers.runner.init.api.har;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.runner.init.api.UrlText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds a value in a response, and says in the syntax of a workload's {@code capture} how a client gets it from there. */
final class Captures {

    private Captures() {}

    /** For a value that cannot occur by chance. */
    static Optional<Object> ofToken(Exchange.Message response, String value) {
        return inCookies(response.cookies(), value)
                .or(() -> response.headers().entrySet().stream()
                        .filter(header -> header.getValue().equals(value))
                        .map(header -> variable("headers", header.getKey()))
                        .findFirst())
                .or(() -> Leaf.all(response.body()).stream()
                        .filter(field -> field.text().equals(value))
                        .flatMap(field -> field.variable().stream())
                        .findFirst())
                .or(() -> input(response, name -> true, value))
                .or(() -> response.text().strip().equals(value)
                        ? Optional.of(Map.of("regex", "\\S+"))
                        : Optional.empty());
    }

    static Optional<Object> inCookies(Map<String, String> cookies, String value) {
        return cookies.entrySet().stream()
                .filter(cookie -> !cookie.getKey().contains("."))
                .filter(cookie -> cookie.getValue().equals(value)
                        || UrlText.decoded(cookie.getValue()).equals(value))
                // Another value of the cookie may be percent-encoded even if this one is not.
                .<Object>map(cookie -> variable("cookies", cookie.getKey() + (value.contains("%") ? "" : ".from-url")))
                .findFirst();
    }

    /** For the value of an {@code input} or a {@code meta} tag, if that is the first of its name. */
    static Optional<Object> input(Exchange.Message page, Predicate<String> isWanted, String value) {
        Set<String> seen = new LinkedHashSet<>();
        return page.controls().stream()
                .filter(control -> List.of("input", "meta").contains(control.tag()) && seen.add(control.name()))
                .filter(control -> control.value().equals(value) && isWanted.test(control.name()))
                // The user chooses among buttons and boxes, and a variable cannot have every name.
                .filter(control -> (!control.isPreset() || control.type().equals("hidden"))
                        && control.name().matches("[^\\s.{}]+"))
                .<Object>map(control -> variable("html", control.name()))
                .findFirst();
    }

    /**
     * A capture with this expression, if one of its matches is the value. A list has its newest item at one end, so this
     * takes the last match if the value is there, and otherwise the first.
     */
    static Optional<Object> firstOrLast(String text, String regex, String value) {
        List<String> found = Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
        if (!found.contains(value)) {
            return Optional.empty();
        }
        // A message above the list may link to the new item too, but the page shows it only once.
        boolean isLast =
                found.get(found.size() - 1).equals(value) && !found.stream().allMatch(value::equals);
        return Optional.of(Map.of("regex", isLast ? "(?s)^.*" + regex : regex));
    }

    /** For an id in any link to an item with this {@link Names#noun}. */
    static Optional<Object> link(String page, String noun, String id) {
        if (!page.contains("/" + id)) {
            return Optional.empty();
        }
        Pattern toItem = Pattern.compile("/([\\w-]++)/" + Pattern.quote(id) + "(/[a-z]++|(?=[/?#]|$))");
        return HtmlPage.of(page).links().stream()
                .flatMap(link -> toItem.matcher(link).results())
                .filter(link -> Names.noun(link.group(1)).equals(noun))
                .findFirst()
                .flatMap(link -> firstOrLast(page, linkLike(link.group(1), id, link.group(2)), id));
    }

    /** Finds the id in links of this kind, but not the word of a link such as /orders/new. */
    static String linkLike(String collection, String id, String rest) {
        String group = id.matches("\\d+") ? "(\\d+)" : "(?!new\\b|add\\b)([^/\"'?#\\s<>]+)";
        return quoted(collection) + "/" + group + (rest.isEmpty() ? "(?![\\w-])" : quoted(rest));
    }

    /** Unlike {@link Pattern#quote}, it leaves ordinary text readable. */
    static String quoted(String text) {
        return text.replaceAll("[\\\\.\\[\\]{}()*+?^$|]", "\\\\$0");
    }

    static String variable(String root, String path) {
        return path.matches("\\w([\\w.-]*\\w)?") ? "$" + root + "." + path : "${" + root + "." + path + "}";
    }
}
