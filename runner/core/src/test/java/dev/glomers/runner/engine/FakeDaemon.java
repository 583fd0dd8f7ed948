package dev.glomers.runner.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A stand-in for a Docker daemon, on a socket in a file or on loopback. It has every image, and its containers end at
 * once with exit code 0. It refuses what Docker refuses: more processors than it has, and a limit on them that its
 * kernel can't set.
 */
public final class FakeDaemon implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long NANOS_PER_CPU = 1_000_000_000L;
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: *(\\d+)");
    private static final Pattern LOOKING = Pattern.compile("exit (\\d+)\",\"(.*)\"]");
    private static final String IMAGE = """
            {"Id": "sha256:0", "Created": "2026-01-01T00:00:00Z", "RepoTags": ["glomers:latest"], "Size": 1,
             "Config": {"WorkingDir": "/work", "Labels": {"glomers.harness": "bench 1.0.0"}}}""";

    private final ServerSocketChannel server;
    private final Map<String, Object> info = new TreeMap<>(Map.of(
            "ServerVersion",
            "27.0.0",
            "OperatingSystem",
            "a stand-in",
            "OSType",
            "linux",
            "KernelVersion",
            "0.0-elsewhere",
            "NCPU",
            1,
            "MemTotal",
            4L << 30,
            "CpuCfsQuota",
            true,
            "MemoryLimit",
            true,
            "SwapLimit",
            true,
            "PidsLimit",
            true));
    private final List<JsonNode> created = new CopyOnWriteArrayList<>();
    private String lacking = "";

    private FakeDaemon(StandardProtocolFamily family, SocketAddress address) throws IOException {
        server = ServerSocketChannel.open(family).bind(address);
    }

    /** One on a socket in a file. */
    public static FakeDaemon on(Path socket) throws IOException {
        return new FakeDaemon(StandardProtocolFamily.UNIX, UnixDomainSocketAddress.of(socket));
    }

    /** One on a free port of loopback. */
    public static FakeDaemon onLoopback() throws IOException {
        return new FakeDaemon(StandardProtocolFamily.INET, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** Changes something that it says of itself, under the name that Docker's API has for it. */
    public FakeDaemon with(String name, Object value) {
        info.put(name, value);
        return this;
    }

    /** Has images without this program. */
    public FakeDaemon lacking(String program) {
        lacking = program;
        return this;
    }

    /** Begins to answer. */
    public FakeDaemon start() {
        thread(this::serve);
        return this;
    }

    /** What {@code DOCKER_HOST} has to be. */
    public String host() throws IOException {
        return server.getLocalAddress() instanceof InetSocketAddress address
                ? "tcp://localhost:" + address.getPort()
                : "unix://" + server.getLocalAddress();
    }

    /**
     * The containers that it was asked for, as they were described to it, without the one that hashes the image's jars.
     */
    public List<JsonNode> created() {
        return created.stream()
                .filter(container -> !container.path("Entrypoint").toString().contains("sha256sum"))
                .toList();
    }

    private void serve() {
        while (server.isOpen()) {
            try {
                SocketChannel client = server.accept();
                thread(() -> answer(client));
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void thread(Runnable task) {
        Thread thread = new Thread(task, "fake daemon");
        thread.setDaemon(true);
        thread.start();
    }

    private void answer(SocketChannel client) {
        try (client;
                InputStream in = Channels.newInputStream(client);
                OutputStream out = Channels.newOutputStream(client)) {
            String head = head(in);
            if (head.isEmpty()) {
                return;
            }
            String[] line = head.split(" ", 3);
            Answer answer = answer(line[0] + " " + line[1].replaceFirst("^/v[0-9.]+", ""), body(head, in));
            byte[] text = answer.text().getBytes(StandardCharsets.UTF_8);
            String size = answer.status() == 204 ? "" : "Content-Length: " + text.length + "\r\n";
            out.write("HTTP/1.1 %d X\r\nContent-Type: application/json\r\nConnection: close\r\n%s\r\n"
                    .formatted(answer.status(), size)
                    .getBytes(StandardCharsets.UTF_8));
            out.write(text);
        } catch (IOException e) {
            // The client has hung up.
        }
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                return "";
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static byte[] body(String head, InputStream in) throws IOException {
        Matcher length = LENGTH.matcher(head);
        if (length.find()) {
            return in.readNBytes(Integer.parseInt(length.group(1)));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        int chunk = head.toLowerCase(Locale.ROOT).contains("chunked") ? 1 : 0;
        while (chunk > 0) {
            StringBuilder size = new StringBuilder();
            for (int next = in.read(); next != '\n'; next = in.read()) {
                size.append((char) next);
            }
            chunk = Integer.parseInt(size.toString().strip(), 16);
            body.write(in.readNBytes(chunk));
            in.skipNBytes(2);
        }
        return body.toByteArray();
    }

    private record Answer(int status, String text) {
        static Answer error(int status, String message) {
            return new Answer(status, JSON.writeValueAsString(Map.of("message", message)));
        }
    }

    private Answer answer(String request, byte[] body) {
        String call = request.replaceFirst("\\?.*", "").replaceFirst(" /containers/c[0-9]+", " /containers/ID");
        if (call.matches("GET /images/.*/json")) {
            return new Answer(200, IMAGE);
        }
        return switch (call) {
            case "GET /_ping" -> new Answer(200, "OK");
            case "GET /version" -> new Answer(200, "{\"Version\": \"27.0.0\", \"ApiVersion\": \"1.47\"}");
            case "GET /info" -> new Answer(200, JSON.writeValueAsString(info));
            case "GET /containers/json" -> new Answer(200, "[]");
            case "POST /containers/create" -> create(JSON.readTree(body));
            case "POST /containers/ID/start", "DELETE /containers/ID" -> new Answer(204, "");
            case "GET /containers/ID/json" ->
                new Answer(
                        200,
                        "{\"Id\": \"c\", \"NetworkSettings\": {\"Ports\": {}}, \"State\": {\"ExitCode\": " + exitCode()
                                + "}}");
            case "POST /containers/ID/wait" -> new Answer(200, "{\"StatusCode\": " + exitCode() + "}");
            case "GET /containers/ID/logs" -> new Answer(200, "");
            default -> Answer.error(404, "a stand-in has no " + request);
        };
    }

    /** That of the newest container: a shell that looks for the program that is lacking says so. */
    private int exitCode() {
        String entrypoint = created.get(created.size() - 1).path("Entrypoint").toString();
        Matcher looking = LOOKING.matcher(entrypoint);
        return looking.find() && looking.group(2).equals(lacking) ? Integer.parseInt(looking.group(1)) : 0;
    }

    /** As daemon_unix.go has it. */
    private Answer create(JsonNode container) {
        created.add(container);
        long nanoCpus = container.path("HostConfig").path("NanoCpus").asLong(0);
        if (nanoCpus > 0 && !Boolean.TRUE.equals(info.get("CpuCfsQuota"))) {
            return Answer.error(400, "NanoCPUs can not be set, as your kernel does not support CPU CFS scheduler");
        }
        if (nanoCpus > Long.parseLong(String.valueOf(info.get("NCPU"))) * NANOS_PER_CPU) {
            return Answer.error(400, "range of CPUs is from 0.01 to " + info.get("NCPU") + ".00");
        }
        return new Answer(201, "{\"Id\": \"c" + created.size() + "\", \"Warnings\": []}");
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
