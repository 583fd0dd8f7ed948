package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.UrlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value in a response that a later request may use.
 *
 * @param noun the {@link Names#noun} of the thing that the value belongs to
 * @param isOwn whether it belongs to the item that the response is about, and not to a related one
 */
record Output(Call call, Leaf field, String noun, boolean isOwn, Object capture) {
    /** These keys fit a thing of any kind. */
    private static final Pattern GENERIC = Pattern.compile(
            "x-literals|variables|input|data|items|results?|content|records|rows|list|nodes?|edges|attributes|value|(object|entity|resource|inserted)_?(?i:id)");

    /** @param subject the noun of the thing that the response is about */
    static List<Output> all(Call call, String subject) {
        List<Output> outputs = new ArrayList<>();
        Exchange.Message response = call.exchange().response();
        // GraphQL puts the key data and the operation's field around the usual envelope.
        int ownDepth = call.exchange().graphQl().isPresent() ? 4 : 2;
        for (Leaf field : Leaf.all(response.body())) {
            String noun = noun(field, subject);
            boolean isOwn =
                    noun.equals(subject) || !field.isInList() && field.keys().size() <= ownDepth;
            field.variable().ifPresent(variable -> outputs.add(new Output(call, field, noun, isOwn, variable)));
        }
        outputs.add(new Output(
                call, new Leaf(List.of("If-Match"), response.header("ETag")), subject, false, "$headers.ETag"));
        addLocation(call, outputs);
        return outputs;
    }

    /** That of the innermost key that has one, as {@code product_id} or {@code product.id}. */
    static String noun(Leaf field, String otherwise) {
        return field.keys().stream()
                .filter(key -> !GENERIC.matcher(key).matches())
                .map(Names::noun)
                .filter(noun -> !noun.isEmpty())
                .reduce((outer, inner) -> inner)
                .orElse(otherwise);
    }

    private static void addLocation(Call call, List<Output> outputs) {
        String path = call.exchange().response().header("Location").replaceAll("^\\w+://[^/]*|[?#].*", "");
        List<String> segments = Stream.of(path.split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .toList();
        for (int index = 0; index < segments.size(); index++) {
            // The segments before it may be ids too, so the expression counts from the end.
            String regex = "([^/?#]+)" + "/[^/?#]+".repeat(segments.size() - 1 - index) + "/?(?:[?#]|$)";
            String noun = index == 0 ? call.noun() : Names.noun(segments.get(index - 1));
            outputs.add(new Output(
                    call,
                    new Leaf(List.of("id"), UrlText.decoded(segments.get(index))),
                    noun,
                    true,
                    inLocation(regex)));
        }
    }

    private static Object inLocation(String regex) {
        Map<String, String> capture = new LinkedHashMap<>(Map.of("regex", regex));
        capture.put("in", "$headers.Location");
        return capture;
    }

    boolean isId() {
        return field.name().isEmpty() || Names.isId(field.name());
    }

    /** Whether the request has made the item that the value belongs to. */
    boolean isCreated() {
        return isOwn && !call.exchange().isRead();
    }

    /** Whether a key that leads to it names this thing, as {@code items} does in the response with an item's whole box. */
    boolean isPartNamed(String wanted) {
        return !call.arguments().isEmpty()
                && field.keys().stream().map(Names::noun).anyMatch(wanted::equals);
    }

    /** Whether the server has made up the value, and does not merely repeat it. */
    boolean isGenerated() {
        return call.values().stream().noneMatch(sent -> sent.text().equals(field.text()));
    }

    /** The same for this part of each response to its operation. */
    List<Object> slot() {
        return List.of(call.operation(), capture);
    }

    int index() {
        return call.exchange().index();
    }
}
