package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which daemon is meant, in home folders of all kinds. */
final class DaemonAddressTest {
    /** SHA-256 of {@code colima}, as Docker names the folder of that context. */
    private static final String COLIMA = "f24fd3749c1368328e2b149bec149cb6795619f244c5b584e844961215dadd16";

    @TempDir
    private Path home = Path.of("");

    private Path write(String file, String content) throws IOException {
        Path path = home.resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, content);
    }

    private void writeContext(String host) throws IOException {
        write(
                ".docker/contexts/meta/" + COLIMA + "/meta.json",
                "{\"Name\": \"colima\", \"Endpoints\": {\"docker\": {\"Host\": \"" + host + "\"}}}");
    }

    private List<DaemonAddress> find(Map<String, String> environment) {
        return DaemonAddress.find(environment, home);
    }

    private DaemonAddress only(Map<String, String> environment) {
        List<DaemonAddress> found = find(environment);
        assertEquals(1, found.size(), found::toString);
        return found.get(0);
    }

    private String problem(Map<String, String> environment) {
        UserError problem = assertThrows(UserError.class, () -> find(environment));
        return String.valueOf(problem.getMessage()).replace(home.toString(), "~");
    }

    @Test
    void theCurrentContextOfTheDockerCommandIsUsed() throws Exception {
        writeContext("unix:///Users/First Last/.colima/default/docker.sock");
        write(".docker/config.json", "{\"auths\": {}, \"currentContext\": \"colima\"}");

        DaemonAddress address = only(Map.of());

        assertEquals(
                "/Users/First Last/.colima/default/docker.sock", address.uri().getPath());
        assertEquals(
                "unix:///Users/First%20Last/.colima/default/docker.sock (the Docker context colima)", address.name());
    }

    @Test
    void variablesWinOverTheCurrentContextAndDockerHostOverDockerContext() throws Exception {
        writeContext("tcp://localhost:1");
        write(".docker/config.json", "{\"currentContext\": \"other\"}");

        assertEquals(
                URI.create("tcp://localhost:1"),
                only(Map.of("DOCKER_CONTEXT", "colima")).uri());
        assertEquals(
                URI.create("tcp://localhost:2"),
                only(Map.of("DOCKER_CONTEXT", "colima", "DOCKER_HOST", "tcp://localhost:2"))
                        .uri());
    }

    @Test
    void dockerConfigNamesTheFolderOfContexts() throws Exception {
        writeContext("tcp://localhost:1");
        Files.move(home.resolve(".docker"), home.resolve("moved"));

        DaemonAddress address =
                only(Map.of("DOCKER_CONFIG", home.resolve("moved").toString(), "DOCKER_CONTEXT", "colima"));

        assertEquals(URI.create("tcp://localhost:1"), address.uri());
    }

    @Test
    void socketsInUsualPlacesAreFoundWhereNothingIsChosen() throws Exception {
        List<Path> sockets = List.of(
                write("run/docker.sock", ""),
                write(".docker/run/docker.sock", ""),
                write(".docker/desktop/docker.sock", ""),
                write(".colima/default/docker.sock", ""),
                write(".orbstack/run/docker.sock", ""),
                write(".rd/docker.sock", ""),
                write("run/podman/podman.sock", ""),
                write(".local/share/containers/podman/machine/podman.sock", ""));
        Map<String, String> environment =
                Map.of("XDG_RUNTIME_DIR", home.resolve("run").toString());

        List<Path> found = find(environment).stream()
                .map(address -> Path.of(address.uri().getPath()))
                .filter(path -> path.startsWith(home))
                .toList();

        assertEquals(sockets, found);
    }

    @ParameterizedTest
    @CsvSource({
        "tcp://box:1234, tcp://box:1234",
        "tcp://box, tcp://box:2375",
        "box:1234, tcp://box:1234",
        "127.0.0.1:1234, tcp://127.0.0.1:1234",
        "tcp://[::1]:1234, tcp://[::1]:1234",
        "tcp://, tcp://localhost:2375",
        "unix:///run/my.sock, unix:///run/my.sock",
        "unix://, unix:///var/run/docker.sock",
    })
    void addressesAreCompletedAsDockerDoes(String host, URI uri) throws Exception {
        assertEquals(uri, only(Map.of("DOCKER_HOST", host)).uri());
    }

    @Test
    void tlsTakesTheCertificatesThatDockerWouldTake() throws Exception {
        for (String file : List.of("ca.pem", "cert.pem", "key.pem")) {
            write(".docker/" + file, "");
            write("certs/" + file, "");
            write(".docker/contexts/tls/" + COLIMA + "/docker/" + file, "");
        }
        writeContext("tcp://localhost:1");
        Map<String, String> host = Map.of("DOCKER_HOST", "tcp://localhost:1");
        Map<String, String> tls = Map.of("DOCKER_HOST", "tcp://localhost:1", "DOCKER_TLS_VERIFY", "1");
        Map<String, String> elsewhere = Map.of(
                "DOCKER_TLS_VERIFY",
                "1",
                "DOCKER_CERT_PATH",
                home.resolve("certs").toString());

        assertEquals(Optional.empty(), only(host).certificates());
        assertEquals(Optional.of(home.resolve(".docker")), only(tls).certificates());
        assertEquals(Optional.of(home.resolve("certs")), only(elsewhere).certificates());
        assertEquals(URI.create("tcp://localhost:2376"), only(elsewhere).uri());
        assertEquals(
                Optional.of(home.resolve(".docker/contexts/tls/" + COLIMA + "/docker")),
                only(Map.of("DOCKER_CONTEXT", "colima")).certificates());
    }

    @Test
    void settingsThatCanNotBeUsedAreNamedWithTheFix() throws Exception {
        assertEquals(
                "DOCKER_TLS_VERIFY is set, but ~/.docker has no ca.pem that can be read; set"
                        + " DOCKER_CERT_PATH to the directory with ca.pem, cert.pem, key.pem, or unset"
                        + " DOCKER_TLS_VERIFY",
                problem(Map.of("DOCKER_TLS_VERIFY", "1")));
        assertEquals(
                "DOCKER_HOST: found \"http://box\"; expected unix:///PATH or tcp://HOST:PORT",
                problem(Map.of("DOCKER_HOST", "http://box")));
        assertEquals(
                "DOCKER_CONTEXT: found \"gone\", which docker context ls does not show; unset it, or name another",
                problem(Map.of("DOCKER_CONTEXT", "gone")));
        write(".docker/config.json", "{\"currentContext\": \"gone\"}");
        assertEquals(
                "~/.docker/config.json: currentContext: found \"gone\", which docker context ls does not show; choose"
                        + " another with docker context use",
                problem(Map.of()));
    }

    @Test
    void aContextOverSshIsToldWithAWayAroundIt() throws Exception {
        writeContext("ssh://me@box");

        String problem = problem(Map.of("DOCKER_CONTEXT", "colima"));

        assertTrue(
                problem.startsWith("the Docker context colima: found ssh://me@box, and Glomers can't use ssh"),
                problem);
        assertTrue(problem.contains("ssh -nNT -L /tmp/docker.sock:/var/run/docker.sock ssh://me@box"), problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"auths\": {,} | is not valid JSON (line 1); correct or delete it",
                "[] | is not a JSON object; correct or delete it",
                "'' | is not a JSON object; correct or delete it",
            })
    void aBrokenConfigurationIsNamed(String content, String problem) throws Exception {
        write(".docker/config.json", content);

        assertEquals("~/.docker/config.json " + problem, problem(Map.of()));
    }

    @Test
    void aConfigurationThatCanNotBeReadIsNamed() throws Exception {
        Files.createDirectories(home.resolve(".docker/config.json"));

        assertEquals("~/.docker/config.json can't be read: Is a directory", problem(Map.of()));
    }
}
