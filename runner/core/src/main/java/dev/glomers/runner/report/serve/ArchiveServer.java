package dev.glomers.runner.report.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * Shows an archive to browsers on this machine, and never changes it. Listens only on the loopback address.
 *
 * <p>All users of the machine can connect to that address, so each path begins with a random token, which relative links
 * keep. A cookie would not do, because browsers send it to every port of a host, including those of other users.
 */
public final class ArchiveServer implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    /** Allows any port, because a tunnel may use another one. */
    private static final Pattern OUR_HOST =
            Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?", Pattern.CASE_INSENSITIVE);

    /** Browsers always request it. */
    private static final String ICON = "/favicon.ico";

    private static final int TOKEN_BYTES = 16;

    private final String token = randomToken();
    private final HttpServer server;
    private final ExecutorService threads;

    /**
     * Takes any free port for 0.
     * @throws java.net.BindException if the port is in use, or needs root
     */
    public ArchiveServer(Archive archive, int port) throws IOException {
        ArchiveRoutes site = new ArchiveRoutes(archive, new ServedFiles(archive.folder()));
        threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "serve");
            thread.setDaemon(true);
            return thread;
        });
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(LOOPBACK), port), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> answer(exchange, site));
        server.start();
    }

    private static String randomToken() {
        byte[] bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** {@code http://127.0.0.1:8080/TOKEN/} */
    public URI address() {
        return URI.create("http://" + LOOPBACK + ":" + server.getAddress().getPort() + "/" + token + "/");
    }

    private void answer(HttpExchange exchange, ArchiveRoutes site) throws IOException {
        try (exchange) {
            Response response = refusal(exchange).orElseGet(() -> answerWithToken(Request.of(exchange), site));
            response.headers().forEach(exchange.getResponseHeaders()::set);
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(response.status(), -1);
                return;
            }
            // In chunks, because a log may grow while it is sent.
            exchange.sendResponseHeaders(response.status(), 0);
            try (OutputStream out = exchange.getResponseBody()) {
                response.body().accept(out);
            }
        }
    }

    private Response answerWithToken(Request request, ArchiveRoutes site) {
        if (request.path().equals(ICON)) {
            return Response.icon();
        }
        String root = "/" + token;
        String start = request.path()
                .substring(0, Math.min(root.length(), request.path().length()));
        // This comparison takes the same time wherever the first difference is.
        if (!MessageDigest.isEqual(root.getBytes(UTF_8), start.getBytes(UTF_8))) {
            return Response.words(
                    403, "This address lacks the server's token. Open the address that glomers serve has printed.");
        }
        String path = request.path().substring(root.length());
        return path.startsWith("/") ? site.answer(new Request(path, request.query())) : Response.moved(root + "/");
    }

    /**
     * Rejects requests that could change something, and those with foreign host names. Another site could resolve its
     * own name to this machine (DNS rebinding), and then read our pages. But the browser still sends the name of that
     * site.
     */
    private static Optional<Response> refusal(HttpExchange exchange) {
        List<String> hosts = exchange.getRequestHeaders().getOrDefault("Host", List.of());
        if (hosts.size() != 1 || !OUR_HOST.matcher(hosts.get(0)).matches()) {
            String found = "Found the host " + String.join(", ", hosts);
            return Optional.of(Response.words(403, found + "; expected localhost or 127.0.0.1."));
        }
        String method = exchange.getRequestMethod();
        return List.of("GET", "HEAD").contains(method)
                ? Optional.empty()
                : Optional.of(Response.words(405, "Found " + method + "; expected GET: nothing can be changed here.")
                        .with("Allow", "GET, HEAD"));
    }

    /** Stops at once, and closes all connections. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
