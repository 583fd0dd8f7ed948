package dev.glomers.runner.engine.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where Maelstrom's release comes from, with a server of our own in place of GitHub. */
final class MaelstromReleaseIT {
    private static final String TEXT = "a release";
    private static final String SHA256 = "0".repeat(64);
    private static final ProxySettings NO_PROXIES = new ProxySettings(Map.of());

    @TempDir
    private Path folder = Path.of("");

    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final Watcher watcher = new Watcher();
    private HttpServer server = HttpServer.create();

    MaelstromReleaseIT() throws IOException {}

    private static final class Watcher implements MaelstromRelease.Download {
        private long began;
        private long bytes;

        @Override
        public void began(URI from) {
            began++;
        }

        @Override
        public void progressed(long soFar, long of) {
            bytes = soFar;
        }
    }

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI().toString());
            byte[] body = TEXT.getBytes(StandardCharsets.UTF_8);
            boolean isThere = exchange.getRequestURI().getPath().endsWith("/release");
            exchange.sendResponseHeaders(isThere ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        Files.writeString(
                folder.resolve("Dockerfile"),
                "ARG MAELSTROM_VERSION=1.2.3\nARG MAELSTROM_URL=http://x/v${MAELSTROM_VERSION}/m.tar.bz2\n"
                        + "ARG MAELSTROM_SHA256=" + SHA256 + "\n");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Checkout checkout() {
        return new Checkout(folder);
    }

    private Path kept() {
        return folder.resolve(MaelstromRelease.FILE);
    }

    private String address() {
        return "localhost:" + server.getAddress().getPort();
    }

    private MaelstromRelease release(String url) throws IOException {
        return new MaelstromRelease("1.2.3", URI.create(url), DigestUtils.sha256Hex(TEXT));
    }

    @Test
    void itIsDownloadedOnceAndKept() throws IOException {
        MaelstromRelease maelstromRelease = release("http://" + address() + "/release");

        assertEquals(kept(), maelstromRelease.file(checkout(), null, NO_PROXIES, watcher));
        maelstromRelease.file(checkout(), null, NO_PROXIES, watcher);

        assertEquals(TEXT, Files.readString(kept()));
        assertEquals(List.of("/release"), asked);
        assertEquals(1, watcher.began);
        assertEquals(TEXT.length(), watcher.bytes);
    }

    @Test
    void aProxyIsAskedForIt() throws IOException {
        MaelstromRelease maelstromRelease = release("http://nowhere.invalid/release");
        ProxySettings proxySettings = new ProxySettings(Map.of("http_proxy", address()));

        maelstromRelease.file(checkout(), null, proxySettings, watcher);

        assertEquals(List.of("http://nowhere.invalid/release"), asked);
        assertTrue(Files.exists(kept()));
    }

    @Test
    void whereItCanNotBeDownloadedAllWaysOutAreSaid() throws IOException {
        MaelstromRelease maelstromRelease = release("http://" + address() + "/absent");

        UserError failed =
                assertThrows(UserError.class, () -> maelstromRelease.file(checkout(), null, NO_PROXIES, watcher));

        assertFalse(failed.isInput());
        assertTrue(Unobtainable.reasonOf(failed).orElseThrow().contains("HTTP status 404"));
        assertEquals("""
            Maelstrom's release can't be downloaded: the response had HTTP status 404
                from http://%s/absent; http_proxy and https_proxy are not set
              You can:
                download it on another machine, and copy it to %s
                use a proxy: https_proxy=http://HOST:PORT ./glomers image build
                use the simulator instead of Maelstrom: ./glomers image build --target bench\
            """.formatted(address(), kept()), failed.text());
    }

    @Test
    void aServerThatIsNotThereIsToldInWords() throws IOException {
        MaelstromRelease unknown = release("http://nowhere.invalid/release");
        server.stop(0);
        MaelstromRelease deaf = release("http://" + address() + "/release");

        for (MaelstromRelease each : List.of(unknown, deaf)) {
            UserError failed = assertThrows(UserError.class, () -> each.file(checkout(), null, NO_PROXIES, watcher));
            assertFalse(failed.text().contains("Exception"), failed.text());
            assertTrue(Unobtainable.reasonOf(failed).isPresent(), failed.text());
        }
    }

    @Test
    void aDownloadWithAnotherHashIsNotKept() {
        MaelstromRelease maelstromRelease =
                new MaelstromRelease("1.2.3", URI.create("http://" + address() + "/release"), SHA256);

        UserError refused =
                assertThrows(UserError.class, () -> maelstromRelease.file(checkout(), null, NO_PROXIES, watcher));

        assertTrue(refused.text().contains("SHA-256 expected " + SHA256), refused.text());
        assertFalse(Files.exists(kept()));
        assertFalse(Files.exists(kept().resolveSibling("maelstrom.tar.bz2.part")));
    }

    @Test
    void aGivenFileWithAnotherHashIsRefusedWithBoth() throws IOException {
        Path given = Files.writeString(folder.resolve("given"), TEXT);
        MaelstromRelease maelstromRelease = new MaelstromRelease("1.2.3", URI.create("http://x/"), SHA256);

        UserError refused =
                assertThrows(UserError.class, () -> maelstromRelease.file(checkout(), given, NO_PROXIES, watcher));

        String found = DigestUtils.sha256Hex(Files.readAllBytes(given));
        assertTrue(refused.isInput());
        assertEquals(
                given + " is not the release that was expected:\n    SHA-256 expected " + SHA256
                        + " (Maelstrom 1.2.3)\n    SHA-256 found    " + found
                        + "\n    use another file, or if you trust it, add --sha256 " + found,
                refused.text());
    }

    @Test
    void aFileThatIsNotThereIsNoReasonToDownload() throws IOException {
        Path given = folder.resolve("absent");
        MaelstromRelease maelstromRelease = release("http://" + address() + "/release");

        UserError refused =
                assertThrows(UserError.class, () -> maelstromRelease.file(checkout(), given, NO_PROXIES, watcher));

        assertTrue(refused.text().startsWith("--maelstrom-tarball: found no file " + given), refused.text());
        assertEquals(List.of(), asked);
    }

    @Test
    void anotherVersionNeedsItsHashAndIsKeptUnderItsName() {
        assertThrows(UserError.class, () -> MaelstromRelease.of(checkout(), "9.9", null));
        assertThrows(UserError.class, () -> MaelstromRelease.of(checkout(), "9.9/..", SHA256));
        assertThrows(UserError.class, () -> MaelstromRelease.of(checkout(), null, "ABC"));
        MaelstromRelease other = MaelstromRelease.of(checkout(), "9.9", SHA256);

        assertEquals(folder.resolve(".maelstrom/maelstrom-9.9.tar.bz2"), other.kept(checkout()));
        assertEquals(URI.create("http://x/v9.9/m.tar.bz2"), other.url());
        assertEquals(kept(), MaelstromRelease.of(checkout(), null, null).kept(checkout()));
    }
}
