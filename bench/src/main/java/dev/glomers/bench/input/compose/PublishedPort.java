package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A TCP port that a service publishes.
 *
 * @param target the port at which the service listens
 * @param published the port of the host; empty if Docker would choose one
 */
public record PublishedPort(String service, int target, Optional<Integer> published) {
    private static final Pattern SHORT_FORM =
            Pattern.compile("(?:(?:.*:)?(\\d{1,5})?(?:-\\d+)?:)?(\\d{1,5})(?:-\\d+)?(?:/tcp)?");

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
