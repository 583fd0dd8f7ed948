package dev.glomers.runner.cli;

import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.input.compose.PublishedPort;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The texts that {@code glomers init} writes.
 *
 * @param directory the absolute directory of the new file. The user's paths are relative to the current one
 */
record FirstExperiment(Path directory) {
    /** The ports of well-known servers that do not speak HTTP. */
    private static final List<Integer> NOT_HTTP =
            List.of(22, 25, 443, 1025, 1433, 2181, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 9229, 11211, 27017);

    private static final String HTTP_WORKLOAD = """
            # This workload only shows that the service starts and responds. To find bugs, replace it with requests that
            # write and read your data, and with a check of what must hold: see docs/guides/http-service.md.
            workload:
              port: %s
              requests:
                read: {read-only: true, http: GET /, ok: [200, 204, 301, 302, 303, 307, 308, 401, 403, 404, 405], result: $status}
              check: convergence
            # Without writes, the check has nothing to judge. Remove this line once the workload has some.
            expectations: {verdict: unknown}
            options: {rate: 10, time-limit: 5}
            """;

    String ofNode(List<String> command, String workload) {
        return """
                question: Does the node pass its workload?
                node: {command: %s}
                workload: %s
                options: {node-count: 3, rate: 10, time-limit: 5}
                # To add faults, remove the # from the next line.
                # matrix: {nemesis: [none, partition, kill]}
                """.formatted(command(command), scalar(workload));
    }

    String ofService(List<String> command, int port) {
        return """
                question: Does the service respond to requests?
                services:
                  # The service must listen on 0.0.0.0, and keep its files in $STORAGE.
                  app: {command: %s, env: {PORT: %s}}
                """.formatted(command(command), port) + HTTP_WORKLOAD.formatted(port) + faults("app");
    }

    /** @param problems gets the mistakes of the Compose files */
    String ofCompose(List<Path> files, Optional<Integer> port, Problems problems) {
        List<String> paths = files.stream().map(this::relative).toList();
        String compose = paths.size() == 1 ? scalar(paths.get(0)) : list(paths);
        ComposeSystem system = ComposeSystem.read(
                new YamlReader(problems).read(compose).orElseThrow(), Optional.empty(), directory, Map.of());
        List<String> names = List.copyOf(system.services().entries().keySet());
        // The user's own application is more likely to be built than pulled.
        Comparator<String> builtFirst = Comparator.comparing(
                name -> !(system.services().get(name).orElse(null) instanceof Yaml.Mapping keys && keys.has("build")));
        Optional<PublishedPort> published = system.ports().stream()
                .filter(each -> port.map(wanted -> wanted == each.target()).orElse(!NOT_HTTP.contains(each.target())))
                .min(Comparator.comparing(PublishedPort::service, builtFirst));
        if (published.isEmpty() && port.isEmpty() && problems.isEmpty()) {
            throw new UserError(
                    "glomers init: found no service that publishes an HTTP port; name the port with --port");
        }
        String server = published
                .map(PublishedPort::service)
                .or(() -> names.stream().min(builtFirst))
                .orElse("app");
        return """
                question: Does the system respond to requests?
                compose: %s
                services:
                  # Clients send their requests to this service. Keys here go over those of the Compose file.
                  %s: {serves-clients: true}
                """.formatted(compose, scalar(server))
                + HTTP_WORKLOAD.formatted(
                        published.map(PublishedPort::target).or(() -> port).orElse(InitCommand.DEFAULT_PORT))
                + faults(scalar(server));
    }

    private static String faults(String service) {
        return "# To add faults, remove the # from the next line.\n# faults: {kill: " + service + "}\n";
    }

    /** A word that names a file becomes its path from the experiment. */
    private String command(List<String> words) {
        List<String> located = new ArrayList<>();
        for (String word : words) {
            boolean isProgram = located.isEmpty();
            boolean isInstalled = isProgram
                    && !word.contains("/")
                    && SearchPath.ours().find(word).isPresent();
            if (isInstalled || word.startsWith("/") || !Files.isRegularFile(Path.of(word))) {
                located.add(word);
            } else {
                String path = relative(Path.of(word));
                located.add(isProgram && !path.startsWith("../") ? "./" + path : path);
            }
        }
        return list(located);
    }

    private String relative(Path path) {
        return directory.relativize(path.toAbsolutePath().normalize()).toString();
    }

    private static String list(List<String> texts) {
        return texts.stream().map(FirstExperiment::scalar).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String scalar(String text) {
        if (text.matches("-{0,2}[A-Za-z./][\\w./=-]*") && !text.matches("(?i)true|false|null|-?\\.(\\d.*|inf|nan)")) {
            return text;
        }
        return text.codePoints()
                .mapToObj(c -> c == '"' || c == '\\'
                        ? "\\" + (char) c
                        : Character.isISOControl(c) ? String.format(Locale.ROOT, "\\x%02x", c) : Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
