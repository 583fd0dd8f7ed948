package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code serve}, as it is typed. */
final class ServeCommandIT {
    private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/[0-9a-f]{32}/");
    private static final int USUAL_PORT = 8080;

    @TempDir
    private Path folder = Path.of("");

    private static ServerSocket listener(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    @Test
    void aPortThatIsTakenIsToldWithTheMend() throws IOException {
        StringWriter err = new StringWriter();
        try (ServerSocket taken = listener(0)) {
            int exitCode = Main.commandLine(new PrintWriter(new StringWriter()), new PrintWriter(err, true))
                    .execute("serve", "--results=" + folder, "--port=" + taken.getLocalPort());

            assertEquals(ExitCode.BAD_INPUT.code(), exitCode);
            assertEquals(
                    "--port: found " + taken.getLocalPort()
                            + ", which is in use or not allowed; expected a free port; without --port, glomers finds one",
                    err.toString().strip());
        }
    }

    @Test
    void itTakesTheNextPortSaysWhereItIsAndServesUntilItIsStopped() throws IOException, InterruptedException {
        Optional<ServerSocket> taken = taken();
        RunnerProcess glomers = RunnerProcess.start(folder.resolve("said"), "serve", "--results=" + folder);
        try {
            URI address = address(glomers);
            HttpResponse<String> page = HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());

            assertNotEquals(USUAL_PORT, address.getPort());
            assertEquals(200, page.statusCode());
            assertTrue(page.body().contains("No runs yet"), page.body());
        } finally {
            glomers.process().destroy();
            if (taken.isPresent()) {
                taken.get().close();
            }
        }
        glomers.expect(143);
    }

    /** Nobody else gets the usual port; whether we have it, or somebody had it before. */
    private static Optional<ServerSocket> taken() throws IOException {
        try {
            return Optional.of(listener(USUAL_PORT));
        } catch (BindException e) {
            return Optional.empty();
        }
    }

    private static URI address(RunnerProcess glomers) throws IOException, InterruptedException {
        while (glomers.process().isAlive()) {
            Optional<String> said = ADDRESS.matcher(Files.readString(glomers.output()))
                    .results()
                    .map(MatchResult::group)
                    .findFirst();
            if (said.isPresent()) {
                return URI.create(said.get());
            }
            Thread.sleep(20);
        }
        throw new AssertionError(Files.readString(glomers.output()));
    }
}
