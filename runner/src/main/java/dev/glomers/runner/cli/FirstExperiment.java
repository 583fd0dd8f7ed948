package dev.glomers.runner.cli;

import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.init.ExperimentText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The texts that {@code glomers init} writes.
 *
 * @param directory the absolute directory of the new file. The user's paths are relative to the current one
 */
record FirstExperiment(Path directory) {
    static final String PLACEHOLDER_QUESTION = "Does the system respond to requests?";
    static final Map<String, String> PLACEHOLDER_OPTIONS =
            Map.of("rate", "50", "concurrency", "12", "time-limit", "5", "latency", "5", "nemesis-interval", "1");

    static final String PLACEHOLDER_KEYS = """
            requests:
              # This request only shows that the service starts and responds. To find bugs, replace it with requests
              # that write and read your data, and check what must hold: see Glomers' docs/application.md.
              %1$s: {read-only: true, http: GET /, ok: [200, 204, 301, 302, 303, 307, 308, 401, 403, 404, 405], result: $status}
            check: {convergence: {read: %1$s}}
            """.formatted(ExperimentText.PLACEHOLDER);

    /** Each comment is in or above a key that a generated workload replaces, so that it goes with that key. */
    private static String httpWorkload(int port, String service) {
        return """
                workload:
                  port: %s
                %s
                # Without writes, the check has nothing to judge. Remove this line once the workload has some.
                expectations: {verdict: unknown, ok-count: "> 0"}
                # To add faults, remove the # from the next line.
                # faults: {kill: %s, rolling-restart: %s}
                options: %s
                """.formatted(
                        port, PLACEHOLDER_KEYS.indent(2).stripTrailing(), service, service, flow(PLACEHOLDER_OPTIONS));
    }

    private static String flow(Map<String, String> map) {
        return new TreeMap<>(map)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + entry.getValue())
                        .collect(Collectors.joining(", ", "{", "}"));
    }

    /** @param node a command line, or the path of a program or a project */
    String ofChallenges(List<String> challenges, List<String> node) {
        boolean isPath = node.size() == 1 && Files.exists(Path.of(node.get(0)));
        return """
                # The challenge supplies the workload, the options and the limits.
                challenge: %s
                # To compare solutions, write nodes: {first: ./first, second: ./second} in place of the next line.
                node: %s
                # To vary the challenge, remove the # from the next lines.
                # matrix: {node-count: [3, 5], latency: [10ms, 100ms]}
                # repeats: 3
                """.formatted(
                        oneOrList(challenges),
                        isPath ? scalar(explicit(relative(Path.of(node.get(0))))) : "{command: " + command(node) + "}");
    }

    /** For a {@link StarterProject}. The key {@code node} is missing, since the project does not exist yet. */
    static String ofStarter(List<String> challenges) {
        return """
                # The challenge supplies the workload, the options and the limits.
                challenge: %s
                # The node has only one thread. If you add more, remove the next line to search for races.
                race-tests: false
                # To vary the challenge, remove the # from the next line.
                # matrix: {node-count: [3, 5], latency: [10ms, 100ms]}
                """.formatted(oneOrList(challenges));
    }

    private static String oneOrList(List<String> words) {
        return words.size() == 1 ? words.get(0) : "[" + String.join(", ", words) + "]";
    }

    /** A relative path that cannot be taken for the name of a program. */
    private static String explicit(String path) {
        return path.equals("..") || path.startsWith("../") ? path : "./" + path;
    }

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
                question: %s
                services:
                  # The service must listen on 0.0.0.0, and keep its files in the directory that $GLOMERS_STORAGE names.
                  app: {command: %s, env: {PORT: %s}}
                """.formatted(PLACEHOLDER_QUESTION, command(command), port) + httpWorkload(port, "app");
    }

    /** Reads the Compose files as they are. Their problems show when the finished text is {@link #check checked}. */
    ComposeChoices choose(List<Path> files, Optional<Integer> port) {
        return ComposeChoices.of(read("compose: " + paths(files), new Problems("")), port);
    }

    /** Reads only the Compose part of an experiment, since all of it would build, pull and unpack the images. */
    List<Problem> check(String experiment, String fileName) {
        Problems problems = new Problems(fileName);
        read(experiment, problems);
        return problems.inOrder();
    }

    private ComposeSystem read(String experiment, Problems problems) {
        Yaml.Mapping root =
                (Yaml.Mapping) new YamlReader(problems).read(experiment).orElseThrow();
        return ComposeSystem.read(
                root.get("compose").orElseThrow(), root.get("services"), directory, Map.of(), keys -> List.of());
    }

    private String paths(List<Path> files) {
        List<String> paths = files.stream().map(this::relative).toList();
        return paths.size() == 1 ? scalar(paths.get(0)) : list(paths);
    }

    String ofCompose(List<Path> files, ComposeChoices choices) {
        List<String> lines = new ArrayList<>(List.of("question: " + PLACEHOLDER_QUESTION));
        if (choices.ignored().isEmpty()) {
            lines.add("compose: " + paths(files));
        } else {
            lines.add("compose:");
            lines.add("  files: " + paths(files));
            lines.add("  # A test cannot simulate these keys, and runs without them.");
            lines.add("  ignore: " + list(choices.ignored()));
        }
        lines.add("services:");
        lines.add("  # Clients send their requests to this service. Keys here override those of the Compose file.");
        String server = scalar(choices.server().orElse("app"));
        lines.add("  " + server + ": {serves-clients: true}");
        choices.leftOut().forEach((service, reason) -> {
            lines.add("  # A test cannot simulate " + Terminal.printable(reason) + ".");
            lines.add("  " + scalar(service) + ": none");
        });
        return String.join("\n", lines) + "\n" + httpWorkload(choices.port().orElse(InitCommand.DEFAULT_PORT), server);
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
                located.add(isProgram ? explicit(path) : path);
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

    static String scalar(String text) {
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
