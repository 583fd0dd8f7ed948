package dev.glomers.runner.engine;

import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A possible address of a Docker daemon, the directory of its certificates for TLS, its name and source for messages,
 * and a fix.
 */
record DaemonAddress(URI uri, Optional<Path> certificates, String name, String fix) {
    static final String DEFAULT_CONTEXT = "default";
    static final String DEFAULT_SOCKET = "/var/run/docker.sock";
    private static final String DEFAULT_PORT = "2375";
    static final URI DEFAULT_WITH_TLS = URI.create("tcp://localhost:2376");
    static final String ALL_CERTIFICATES = "ca.pem, cert.pem, key.pem";
    private static final Pattern TCP = Pattern.compile("(?:tcp://)?([^/:@]+|\\[[0-9a-fA-F:]+])?(?::([0-9]+))?(/.*)?");

    /**
     * The address that the {@code docker} command would use. If the user didn't choose one, all sockets in the usual
     * locations.
     *
     * @throws UserError if the settings of Docker are wrong
     * @see <a href="https://docs.docker.com/engine/manage-resources/contexts/">Docker contexts</a>
     */
    static List<DaemonAddress> find(Map<String, String> environment, Path home) {
        return new DockerSettings(environment, home).addresses();
    }

    static void check(Path certificates, String reason, String fix) {
        for (String file : ALL_CERTIFICATES.split(", ", -1)) {
            if (!Files.isReadable(certificates.resolve(file))) {
                throw new UserError(reason + ", but " + certificates + " has no " + file + " that can be read; " + fix);
            }
        }
    }

    /** Converts an address in any of Docker's forms to a complete URI. */
    static URI uri(String address, String source) {
        String text = address.strip();
        try {
            if (text.startsWith("unix://")) {
                String path = text.substring("unix://".length());
                return new URI("unix", "", path.isEmpty() ? DEFAULT_SOCKET : path, null);
            }
            Matcher tcp = TCP.matcher(text);
            if (tcp.matches()) {
                String host = Optional.ofNullable(tcp.group(1)).orElse("localhost");
                String port = Optional.ofNullable(tcp.group(2)).orElse(DEFAULT_PORT);
                return new URI("tcp", null, host, Integer.parseInt(port), tcp.group(3), null, null);
            }
        } catch (URISyntaxException | NumberFormatException e) {
            // Reported below.
        }
        if (text.startsWith("ssh://")) {
            throw new UserError(source + ": found " + text + ", and Glomers can't use ssh; forward the socket with"
                    + " ssh -nNT -L /tmp/docker.sock:" + DEFAULT_SOCKET + " " + text
                    + ", and set DOCKER_HOST=unix:///tmp/docker.sock");
        }
        throw new UserError(source + ": found \"" + text + "\"; expected unix:///PATH or tcp://HOST:PORT");
    }

    /** Reads a JSON file of Docker. A missing file is empty. */
    static JsonNode read(Path file) {
        JsonMapper mapper = new JsonMapper();
        if (!Files.exists(file)) {
            return mapper.createObjectNode();
        }
        try {
            JsonNode content = mapper.readTree(Files.readAllBytes(file));
            if (content.isObject()) {
                return content;
            }
            throw new UserError(file + " is not a JSON object; correct or delete it");
        } catch (AccessDeniedException e) {
            throw new UserError(file + " can't be read: permission denied; make yourself its owner, or delete it");
        } catch (IOException e) {
            throw new UserError(file + " can't be read: " + e.getMessage());
        } catch (JacksonException e) {
            // Errors about the parser's limits have no location.
            String where = e.getLocation() == null
                    ? e.getOriginalMessage().replaceFirst(", from `.*`", "")
                    : "line " + e.getLocation().getLineNr();
            throw new UserError(file + " is not valid JSON (" + where + "); correct or delete it");
        }
    }
}
