package dev.glomers.bench.input.compose;

import dev.glomers.bench.input.system.PublishedPort;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the ports of a service in its keys. */
final class Ports {
    private static final Pattern SHORT_FORM =
            Pattern.compile("(?:(?:.*:)?(\\d{1,5})?(?:-\\d+)?:)?(\\d{1,5})(?:-\\d+)?(?:/tcp)?");

    /** How a label for Traefik, a variable for nginx-proxy, or a health check names the port of its service. */
    private static final Pattern MENTION = Pattern.compile(
            "(?:loadbalancer\\.server\\.port=|VIRTUAL_PORT=|^test=.*?(?:localhost|127\\.0\\.0\\.1):)(\\d{1,5})\\b");

    private Ports() {}

    /** Returns the ports at which a service appears to listen without publishing them, as it does behind a proxy. */
    static List<PublishedPort> unpublished(String service, Yaml.Mapping keys) {
        List<String> ports = new ArrayList<>();
        for (String key : List.of("labels", "environment", "healthcheck")) {
            keys.get(key).stream()
                    .flatMap(value -> assignments(key, value))
                    .map(MENTION::matcher)
                    .filter(Matcher::find)
                    .forEach(mention -> ports.add(mention.group(1)));
        }
        Trees.valuesAt(keys, "expose").forEach(port -> ports.add(port.text()));
        return ports.stream()
                .map(SHORT_FORM::matcher)
                .filter(Matcher::matches)
                .map(port -> new PublishedPort(service, Integer.parseInt(port.group(2)), Optional.empty()))
                .toList();
    }

    /** Returns {@code KEY=value} for each value of a tree, with the nearest key. */
    private static Stream<String> assignments(String key, Yaml tree) {
        if (tree instanceof Yaml.Mapping map) {
            return map.entries().entrySet().stream()
                    .flatMap(entry ->
                            assignments(entry.getKey(), entry.getValue().value()));
        }
        return tree instanceof Yaml.Sequence list
                ? list.items().stream().flatMap(item -> assignments(key, item))
                : Stream.of(key + "=" + ((Yaml.Scalar) tree).text());
    }

    /** Of a range, only the first port counts. */
    static List<PublishedPort> of(String service, Yaml.Mapping keys) {
        List<PublishedPort> ports = new ArrayList<>();
        for (Yaml item : Trees.itemsAt(keys, "ports")) {
            Matcher port = SHORT_FORM.matcher(shortForm(item));
            if (port.matches()) {
                ports.add(new PublishedPort(
                        service,
                        Integer.parseInt(port.group(2)),
                        Optional.ofNullable(port.group(1)).map(Integer::valueOf)));
            }
        }
        return ports;
    }

    private static String shortForm(Yaml item) {
        if (item instanceof Yaml.Mapping map) {
            return Trees.textAt(map, "published").orElse("") + ":"
                    + Trees.textAt(map, "target").orElse("") + "/"
                    + Trees.textAt(map, "protocol").orElse("tcp");
        }
        return item.asValue("a port such as 8080:80").map(Yaml.Scalar::text).orElse("");
    }
}
