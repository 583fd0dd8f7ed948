package dev.glomers.runner.experiment.openapi;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A collection of a REST API, with the endpoints for its items.
 *
 * @param name the last word of the collection's path, such as {@code issues}
 * @param itemPattern the {@link Endpoint#pattern} of an item
 * @param idParameters the parameters at the end of an item's path. Those before them belong to its parents
 */
record Resource(
        String name,
        Endpoint create,
        String itemPattern,
        List<String> idParameters,
        Optional<Endpoint> list,
        Optional<Endpoint> read,
        Optional<Endpoint> update,
        Optional<Endpoint> delete) {

    List<Endpoint> endpoints() {
        return Stream.of(Optional.of(create), list, read, update, delete)
                .flatMap(Optional::stream)
                .toList();
    }

    /** The pattern of the item that contains this collection; empty at the top level. */
    String parentPattern() {
        return throughLastParameter(create.pattern());
    }

    static String throughLastParameter(String pattern) {
        return pattern.substring(0, pattern.lastIndexOf('}') + 1);
    }

    /** How many parameters of an item's path belong to its parents. */
    int inheritedParameters() {
        return (int) Endpoint.PARAMETER
                        .matcher(itemPattern.replace("{}", "{x}"))
                        .results()
                        .count()
                - idParameters.size();
    }

    /** The word for one item. */
    String noun() {
        return singular(name);
    }

    /** Only letters and digits remain, so that {@code line_items} and {@code lineItem} are the same. */
    static String singular(String word) {
        return word.toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]", "")
                .replaceFirst("ies$", "y")
                .replaceFirst("(ss|x|ch|sh|us)es$", "$1")
                .replaceFirst("(?<![su])s$", "");
    }
}
