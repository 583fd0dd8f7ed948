package dev.glomers.runner.cli;

import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.input.compose.Unsupported;
import dev.glomers.bench.input.system.PublishedPort;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code glomers init} decides for a Compose project.
 *
 * @param leftOut the services that cannot be simulated, each with the first reason
 * @param ignored the keys without which the other services run, such as {@code app.cap_add}
 * @param server the service that gets the requests; empty if none is left
 * @param port empty if nothing shows at which port it listens
 */
record ComposeChoices(
        Map<String, String> leftOut, List<String> ignored, Optional<String> server, Optional<Integer> port) {
    /** The ports of well-known servers that do not speak HTTP, or only for their administrators. */
    private static final List<Integer> NOT_HTTP = List.of(
            22, 25, 53, 443, 1025, 1433, 2181, 2222, 3306, 4222, 5044, 5432, 5672, 6379, 8025, 8443, 9042, 9092, 9229,
            11211, 15672, 27017);

    private static final String FRONT = "(.*[-_.])?(web|app|api|server|nginx|proxy|gateway|frontend|backend)([-_.].*)?";
    private static final String BACK =
            ".*(worker|db|database|sql|postgres|redis|cache|adminer|pgadmin|mail|minio|search|clickhouse|jaeger).*";

    static ComposeChoices of(ComposeSystem system, Optional<Integer> port) {
        Map<String, String> leftOut = new LinkedHashMap<>();
        system.unsupported().stream()
                .filter(each -> each.dispensableKey().isEmpty())
                .forEach(each -> leftOut.putIfAbsent(each.service(), each.found()));
        List<String> ignored = new ArrayList<>();
        for (Unsupported each : system.unsupported()) {
            if (!leftOut.containsKey(each.service())) {
                ignored.add(each.service() + "." + each.dispensableKey().orElseThrow());
            }
        }
        // The user's own application is more likely to be built than pulled.
        Comparator<String> likeliestFirst = Comparator.comparing((String name) -> name.matches(BACK))
                .thenComparing(name ->
                        !(system.services().get(name).orElse(null) instanceof Yaml.Mapping keys && keys.has("build")))
                .thenComparing(name -> !name.matches(FRONT));
        Optional<PublishedPort> listening = Stream.concat(system.ports().stream(), system.otherPorts().stream())
                .filter(each -> !leftOut.containsKey(each.service()))
                .filter(each -> port.map(wanted -> wanted == each.target()).orElse(!NOT_HTTP.contains(each.target())))
                .min(Comparator.comparing((PublishedPort each) -> each.service().matches(BACK))
                        .thenComparing(each -> !system.ports().contains(each))
                        .thenComparing(PublishedPort::service, likeliestFirst));
        Optional<String> server = listening
                .map(PublishedPort::service)
                .or(() -> system.services().entries().keySet().stream()
                        .filter(name -> !leftOut.containsKey(name))
                        .min(likeliestFirst));
        return new ComposeChoices(
                leftOut,
                ignored.stream().distinct().toList(),
                server,
                listening.map(PublishedPort::target).or(() -> port));
    }

    /** Tells the user, in a sentence each. */
    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        leftOut.forEach((service, reason) ->
                sentences.add("The test leaves out " + service + ", since it cannot simulate " + reason + "."));
        if (!ignored.isEmpty()) {
            sentences.add(
                    "The test runs without these keys, which it cannot simulate: " + String.join(", ", ignored) + ".");
        }
        server.ifPresent(name -> sentences.add(
                port.isPresent()
                        ? "Clients send their requests to port " + port.get() + " of " + name + "."
                        : "No service shows an HTTP port, so port " + InitCommand.DEFAULT_PORT + " of " + name
                                + " is a guess. Correct serves-clients and port in the file."));
        return sentences;
    }
}
