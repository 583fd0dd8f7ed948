package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.exception.DockerException;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is learnt from a daemon, and of one that does not answer. */
final class DaemonConnectionIT {
    @TempDir
    private Path home = Path.of("");

    private DockerDaemon daemon(FakeDaemon fake) throws IOException {
        try (fake) {
            DaemonConnection connection =
                    DaemonConnection.open(Map.of("DOCKER_HOST", fake.start().host()), home);
            return assertInstanceOf(DaemonConnection.Open.class, connection, connection::toString)
                    .daemon();
        }
    }

    private String missing(Map<String, String> environment) {
        DaemonConnection connection = DaemonConnection.open(environment, home);
        return assertInstanceOf(DaemonConnection.Missing.class, connection, connection::toString)
                .why();
    }

    @Test
    void aDaemonOnASocketSaysWhatItHas() throws Exception {
        DockerDaemon daemon = daemon(FakeDaemon.on(home.resolve("docker.sock"))
                .with("NCPU", 3)
                .with("SecurityOptions", List.of("name=seccomp,profile=default", "name=selinux")));

        assertEquals("DOCKER_HOST=unix://" + home.resolve("docker.sock"), daemon.address());
        assertEquals("27.0.0 on a stand-in", daemon.version());
        assertEquals(3, daemon.cores());
        assertEquals(4096, daemon.memory());
        assertFalse(daemon.isHere(), "it has another kernel");
        assertEquals(EnumSet.allOf(DockerDaemon.Limit.class), daemon.limits());
        assertEquals("", daemon.unlimited());
        assertTrue(daemon.hasSelinux());
    }

    @Test
    void whatADaemonCanNotLimitIsKnown() throws Exception {
        DockerDaemon daemon = daemon(FakeDaemon.onLoopback()
                .with("CpuCfsQuota", false)
                .with("SwapLimit", false)
                .with("PidsLimit", false));

        assertEquals(EnumSet.of(DockerDaemon.Limit.MEMORY), daemon.limits());
        assertEquals("CPUs, swap, processes", daemon.unlimited());
        assertFalse(daemon.hasSelinux());
    }

    @Test
    void whoDoesNotAnswerIsNamedWithTheCauseAndTheFix() throws Exception {
        Path socket = home.resolve("docker.sock");
        FakeDaemon.on(socket).close();

        assertEquals(
                "no Docker daemon answers at DOCKER_HOST=unix://" + socket
                        + " (Connection refused); start it, or unset DOCKER_HOST",
                missing(Map.of("DOCKER_HOST", "unix://" + socket)));
        assertEquals(
                "no Docker daemon answers at DOCKER_HOST=tcp://localhost:1 (Connection refused); start it, or unset"
                        + " DOCKER_HOST",
                missing(Map.of("DOCKER_HOST", "tcp://localhost:1")));
    }

    /** We never pull an image. */
    @ParameterizedTest
    @ValueSource(strings = {"Zm9v", "!"})
    void credentialsThatCanNotBeReadDoNotMatter(String credentials) throws Exception {
        Path configuration = Files.createDirectories(home.resolve(".docker")).resolve("config.json");
        Files.writeString(configuration, "{\"auths\": {\"registry\": {\"auth\": \"" + credentials + "\"}}}");

        daemon(FakeDaemon.onLoopback());
    }

    @Test
    void anErrorThatTheDaemonReportsIsToldInItsWords() {
        Throwable failure = new IllegalStateException(
                "wrapped", new DockerException("{\"message\":\"no \\\"such\\\" image\"}\n", 404));

        assertEquals("no \"such\" image", Docker.rootMessage(failure));
        assertEquals("a plain one", Docker.rootMessage(new IOException("a plain one\nand more")));
    }

    /** docker-java refuses it, and Docker does not. */
    @Test
    void anAddressWithoutASchemeIsFine() throws Exception {
        try (FakeDaemon fake = FakeDaemon.onLoopback().start()) {
            String host = fake.host().replace("tcp://localhost", "127.0.0.1");

            DaemonConnection connection = DaemonConnection.open(Map.of("DOCKER_HOST", host), home);

            assertInstanceOf(DaemonConnection.Open.class, connection, connection::toString);
        }
    }

    @Test
    @Tag("long")
    void aDaemonWithTlsIsReachedWithTheCertificatesOfTheUser() throws Exception {
        KeyStore keys = keys();
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, "docker".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            byte[] info = "{\"NCPU\": 7}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, info.length);
            exchange.getResponseBody().write(info);
            exchange.close();
        });
        server.start();
        try {
            Map<String, String> environment = Map.of(
                    "DOCKER_HOST",
                    "tcp://localhost:" + server.getAddress().getPort(),
                    "DOCKER_TLS_VERIFY",
                    "1",
                    "DOCKER_CERT_PATH",
                    home.toString());

            DaemonConnection connection = DaemonConnection.open(environment, home);

            DockerDaemon daemon = assertInstanceOf(DaemonConnection.Open.class, connection, connection::toString)
                    .daemon();
            assertEquals(7, daemon.cores());
        } finally {
            server.stop(0);
        }
    }

    /** A key for localhost, whose certificate and authority are written into the folder as Docker has them. */
    private KeyStore keys() throws Exception {
        Path store = home.resolve("keys.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                        "-genkeypair",
                        "-keyalg",
                        "RSA",
                        "-dname",
                        "CN=localhost",
                        "-ext",
                        "san=dns:localhost,ip:127.0.0.1",
                        "-alias",
                        "docker",
                        "-storepass",
                        "docker",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertEquals(0, keytool.waitFor());
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, "docker".toCharArray());
        }
        write(
                "key.pem",
                "PRIVATE KEY",
                keys.getKey("docker", "docker".toCharArray()).getEncoded());
        write("cert.pem", "CERTIFICATE", keys.getCertificate("docker").getEncoded());
        write("ca.pem", "CERTIFICATE", keys.getCertificate("docker").getEncoded());
        return keys;
    }

    private void write(String file, String what, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder().encodeToString(content);
        Files.writeString(home.resolve(file), "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(what, text));
    }
}
