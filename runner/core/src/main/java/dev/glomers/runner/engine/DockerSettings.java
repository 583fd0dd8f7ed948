package dev.glomers.runner.engine;

import dev.glomers.runner.support.UserError;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.JsonNode;

/**
 * Reads the configuration of the {@code docker} command, which decides which daemon that command uses.
 */
record DockerSettings(Map<String, String> environment, Path home) {
    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    private Path directory() {
        return variable("DOCKER_CONFIG").map(Path::of).orElse(home.resolve(".docker"));
    }

    List<DaemonAddress> addresses() {
        Path file = directory().resolve("config.json");
        JsonNode configuration = DaemonAddress.read(file);
        Optional<String> host = variable("DOCKER_HOST");
        Optional<String> named = variable("DOCKER_CONTEXT");
        String context = named.orElse(configuration.path("currentContext").asString(DaemonAddress.DEFAULT_CONTEXT));
        if (host.isEmpty() && !context.isEmpty() && !context.equals(DaemonAddress.DEFAULT_CONTEXT)) {
            return List.of(
                    named.isPresent()
                            ? ofContext(context, "DOCKER_CONTEXT", "unset it, or name another")
                            : ofContext(context, file + ": currentContext", "choose another with docker context use"));
        }
        Optional<Path> certificates = certificates();
        if (host.isPresent()) {
            URI uri = DaemonAddress.uri(host.get(), "DOCKER_HOST");
            String fix = "start it, or unset DOCKER_HOST";
            return List.of(new DaemonAddress(uri, certificates, "DOCKER_HOST=" + host.get(), fix));
        }
        if (certificates.isPresent()) {
            String name = DaemonAddress.DEFAULT_WITH_TLS + " (DOCKER_TLS_VERIFY is set)";
            String fix = "set DOCKER_HOST, or unset DOCKER_TLS_VERIFY";
            return List.of(new DaemonAddress(DaemonAddress.DEFAULT_WITH_TLS, certificates, name, fix));
        }
        return sockets()
                .filter(Files::exists)
                .distinct()
                .map(socket -> DaemonAddress.uri("unix://" + socket, "Docker's socket"))
                .map(uri -> new DaemonAddress(uri, Optional.empty(), uri.toString(), "start it"))
                .toList();
    }

    /** Docker Engine, rootless, Docker Desktop, Colima, OrbStack, Rancher Desktop, Podman. */
    private Stream<Path> sockets() {
        Path runtime = variable("XDG_RUNTIME_DIR").map(Path::of).orElse(Path.of("/run"));
        return Stream.of(
                Path.of(DaemonAddress.DEFAULT_SOCKET),
                runtime.resolve("docker.sock"),
                home.resolve(".docker/run/docker.sock"),
                home.resolve(".docker/desktop/docker.sock"),
                home.resolve(".colima/default/docker.sock"),
                home.resolve(".orbstack/run/docker.sock"),
                home.resolve(".rd/docker.sock"),
                runtime.resolve("podman/podman.sock"),
                Path.of("/run/podman/podman.sock"),
                home.resolve(".local/share/containers/podman/machine/podman.sock"));
    }

    private DaemonAddress ofContext(String context, String chosenBy, String fix) {
        Path store = directory().resolve("contexts");
        String id = DigestUtils.sha256Hex(context);
        Path file = store.resolve("meta").resolve(id).resolve("meta.json");
        if (!Files.exists(file)) {
            throw new UserError(
                    chosenBy + ": found \"" + context + "\", which docker context ls does not show; " + fix);
        }
        String name = "the Docker context " + context;
        URI uri = DaemonAddress.uri(
                DaemonAddress.read(file)
                        .path("Endpoints")
                        .path("docker")
                        .path("Host")
                        .asString(""),
                name);
        Optional<Path> certificates = Optional.of(
                        store.resolve("tls").resolve(id).resolve("docker"))
                .filter(directory -> uri.getScheme().equals("tcp") && Files.exists(directory));
        certificates.ifPresent(directory -> DaemonAddress.check(
                directory, name + " uses TLS", "create it again with all of " + DaemonAddress.ALL_CERTIFICATES));
        String fixOfDaemon = "start it, or choose another with docker context use";
        return new DaemonAddress(uri, certificates, uri + " (" + name + ")", fixOfDaemon);
    }

    /**
     * The certificates from the environment. As in Docker, any value of DOCKER_TLS_VERIFY turns TLS on, even for a
     * socket.
     */
    private Optional<Path> certificates() {
        if (variable("DOCKER_TLS_VERIFY").isEmpty()) {
            return Optional.empty();
        }
        Path directory = variable("DOCKER_CERT_PATH").map(Path::of).orElse(directory());
        String fix = "set DOCKER_CERT_PATH to the directory with " + DaemonAddress.ALL_CERTIFICATES
                + ", or unset DOCKER_TLS_VERIFY";
        DaemonAddress.check(directory, "DOCKER_TLS_VERIFY is set", fix);
        return Optional.of(directory);
    }
}
