package dev.glomers.runner.init.api.har;

import java.util.List;
import java.util.stream.Stream;

/**
 * A recorded request whose path has been divided into fixed words and ids.
 *
 * @param path as {@link Operation#path}
 * @param variant tells apart the operations with this method and path; may be empty
 * @param arguments the decoded values of the path's parameters, in order
 */
record Call(Exchange exchange, String path, String variant, List<Argument> arguments) {
    /** @param collection the segment before it */
    record Argument(String name, String collection, String value) {
        Leaf leaf() {
            return new Leaf(List.of(name), value);
        }
    }

    /** The same for all calls of one operation, and what {@link Operation#isNamed} expects. */
    String operation() {
        return (exchange.method() + " " + path + " " + variant).strip();
    }

    /** All that it sends in its path, its query and its body. */
    List<Leaf> values() {
        return Stream.concat(arguments.stream().map(Argument::leaf), exchange.fields().stream())
                .toList();
    }

    /** The noun of the last word that is no verb of a form, such as that of {@code orders} in /orders/new. */
    String noun() {
        return Stream.of((path + "/" + exchange.variant()).split("/", -1))
                .map(segment -> segment.replaceFirst("\\.\\w+$", ""))
                .filter(segment -> !segment.matches(
                        "|\\{.*|new|add|create|edit|change|update|save|delete|remove|list|search|index"))
                .reduce((earlier, later) -> later)
                .map(Names::noun)
                .orElse("");
    }
}
