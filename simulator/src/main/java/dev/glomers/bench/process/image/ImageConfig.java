package dev.glomers.bench.process.image;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * What an image says about how it runs.
 *
 * @param user empty for root
 * @param healthCheck a program and its arguments; empty if the image has no check
 * @param startPeriod how long the image allows its health check to fail at first
 * @param stopSignal a name or a number; empty if the image names none
 */
public record ImageConfig(
        List<String> entrypoint,
        List<String> command,
        SortedMap<String, String> environment,
        String workingDirectory,
        String user,
        List<String> volumes,
        List<String> healthCheck,
        Duration startPeriod,
        String stopSignal) {
    /** Stands for the configuration of an image that a dry run cannot read. It allows every key of a service. */
    static final ImageConfig UNKNOWN = new ImageConfig(
            List.of(),
            List.of("(the image's command)"),
            Collections.emptySortedMap(),
            "/",
            "",
            List.of(),
            List.of(),
            Duration.ZERO,
            "");

    static ImageConfig of(JsonNode image) {
        JsonNode config = image.path("config");
        SortedMap<String, String> environment = new TreeMap<>();
        environment.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        for (String variable : texts(config.path("Env"))) {
            int end = variable.indexOf('=');
            if (end > 0) {
                environment.put(variable.substring(0, end), variable.substring(end + 1));
            }
        }
        String directory = config.path("WorkingDir").stringValue("");
        return new ImageConfig(
                texts(config.path("Entrypoint")),
                texts(config.path("Cmd")),
                environment,
                directory == null || directory.isEmpty() ? "/" : directory,
                config.path("User").isString() ? config.path("User").stringValue() : "",
                List.copyOf(config.path("Volumes").propertyNames()),
                healthCheck(config),
                Duration.ofNanos(config.path("Healthcheck").path("StartPeriod").asLong(0)),
                config.path("StopSignal").isString() ? config.path("StopSignal").stringValue() : "");
    }

    private static List<String> healthCheck(JsonNode config) {
        List<String> test = texts(config.path("Healthcheck").path("Test"));
        if (test.size() < 2) {
            return List.of();
        }
        List<String> words = new ArrayList<>();
        if (test.get(0).equals("CMD-SHELL")) {
            List<String> shell = texts(config.path("Shell"));
            // shell: the image asks for its own shell, which runs inside the node.
            words.addAll(shell.isEmpty() ? List.of("/bin/sh", "-c") : shell);
        }
        words.addAll(test.subList(1, test.size()));
        return words;
    }

    static List<String> texts(JsonNode list) {
        return list.values().stream()
                .filter(JsonNode::isString)
                .map(JsonNode::stringValue)
                .toList();
    }
}
