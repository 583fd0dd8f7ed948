package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.process.image.ImageConfig;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when a service is ready, from its key {@code ready}, its image's health check and the workload.
 *
 * @param workload empty if it has mistakes, or does not matter to the caller
 */
record ReadinessReader(Optional<NamedWorkload> workload) {
    private static final int DEFAULT_PORT = 8080;
    private static final int MAX_PORT = 65_535;
    private static final String REQUEST = "a method and a path, such as GET /healthz";

    /** The check that a service or its image names. Empty if they name none, and after a mistake. */
    Optional<Readiness> ownCheck(Yaml.Mapping service, Optional<ImageConfig> image) {
        Optional<Yaml> written = service.get("ready");
        if (written.orElse(null) instanceof Yaml.Scalar word && word.text().equals("none")) {
            return Optional.empty();
        }
        if (written.isPresent()) {
            return keys(written.get()).map(this::check);
        }
        if (image.isEmpty() || image.get().healthCheck().isEmpty()) {
            return Optional.empty();
        }
        List<String> command =
                image.get().healthCheck().stream().map(NodeVariables::literal).toList();
        Duration usual = timeout(new Yaml.Mapping(service.position(), Map.of()));
        return Optional.of(new Readiness.Command(command, usual.plus(image.get().startPeriod())));
    }

    /** The readiness of a service with this {@link #ownCheck}. */
    Readiness choose(Optional<Readiness> own, boolean servesClients) {
        if (!servesClients || workload.isEmpty()) {
            return own.orElse(new Readiness.Immediate());
        }
        if (workload.get().clientProgram().isPresent()) {
            return new Readiness.Immediate();
        }
        // A service that gets Maelstrom's messages needs its init message in any case.
        return own.isPresent() && workload.get().servers().isPresent() ? own.get() : Readiness.of(workload.get());
    }

    /** Writes the short forms, a port and a request, as maps. */
    private static Optional<Yaml.Mapping> keys(Yaml ready) {
        if (ready instanceof Yaml.Scalar scalar) {
            String key = scalar.kind() == Yaml.Kind.NUMBER ? "port" : "http";
            return Optional.of(
                    new Yaml.Mapping(ready.position(), Map.of(key, new Yaml.Entry(ready.position(), ready))));
        }
        return ready.asMap(ServiceKeys.SERVICE.key("ready").expected());
    }

    private Readiness check(Yaml.Mapping keys) {
        keys.allowOnly(ServiceKeys.READY.names());
        List<String> kinds = new ArrayList<>(
                Stream.of("log", "command", "exits").filter(keys::has).toList());
        Stream.of("port", "http").filter(keys::has).limit(1).forEach(kinds::add);
        if (kinds.size() > 1) {
            keys.position()
                    .refuseWhole(
                            "both " + kinds.get(0) + " and " + kinds.get(1), "one kind of check", "remove one of them");
        }
        Duration timeout = timeout(keys);
        if (keys.get("exits").flatMap(Yaml::asBoolean).orElse(false)) {
            return new Readiness.Exit(timeout);
        }
        List<String> command = keys.get("command").map(ReadinessReader::command).orElse(List.of());
        if (!command.isEmpty()) {
            return new Readiness.Command(command, timeout);
        }
        Optional<String> text = keys.text("log", "a text");
        if (text.isPresent()) {
            return new Readiness.LogText(text.get(), timeout);
        }
        int port = keys.get("port")
                .flatMap(value -> value.asNumber(1, MAX_PORT))
                .map(Long::intValue)
                .orElse(workload.flatMap(NamedWorkload::servers)
                        .map(Servers::port)
                        .orElse(DEFAULT_PORT));
        Optional<String> request = keys.get("http")
                .flatMap(value -> value.asParsed(
                        REQUEST, each -> Optional.of(each).filter(line -> line.matches("[A-Z]+ /\\S*"))));
        return request.isPresent()
                ? new Readiness.HttpRequest(port, request.get(), timeout)
                : new Readiness.OpenPort(port, timeout);
    }

    private static List<String> command(Yaml command) {
        if (command instanceof Yaml.Sequence) {
            return ServiceReader.words(command);
        }
        return command.asText("a shell script")
                // shell: the text is the user's own script, which runs inside the node.
                .map(text -> List.of("/bin/sh", "-c", NodeVariables.ofService(text)))
                .orElse(List.of());
    }

    private static Duration timeout(Yaml.Mapping keys) {
        return ServiceKeys.READY.valueIn(keys, "within").asDuration().orElse(Duration.ZERO);
    }
}
