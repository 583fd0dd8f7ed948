package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.text.WordTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a recording of HTML forms to a race. The recording has no cookies, like Chrome's default export. */
@Tag("long")
final class HarIT {
    @TempDir
    Path directory;

    private static String glomers(int expectedExitCode, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = Main.run(Stream.of(arguments).map(Object::toString).toList(), writer, writer);
        assertEquals(expectedExitCode, exitCode, output.toString());
        return output.toString();
    }

    private Path copy(String name, String host) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                WordTable.text(HarIT.class, "polls/" + name).replace("HOST", host));
    }

    @Test
    void aRecordingFindsALostVoteWithoutItsHostAndCredentials() throws IOException {
        needs(Need.PYTHON, Need.NAMESPACES);
        try (ServerSocketChannel recordedHost = ServerSocketChannel.open()) {
            recordedHost.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
            String host = "127.0.0.1:" + recordedHost.socket().getLocalPort();
            Path experiment = directory.resolve("experiment.yaml");
            Path results = directory.resolve("results");

            String screen = glomers(
                    0,
                    "init",
                    experiment,
                    "--service",
                    "python3 " + copy("polls.py", host),
                    "--har",
                    copy("session.har", host));
            String written = Files.readString(experiment);
            assertFalse((screen + written).contains("private-") || written.contains(host), screen + written);

            String failure = glomers(1, "run", experiment, "--results", results);
            assertTrue(failure.matches("(?s).*votes[^\n]*\\| 2 +\\| 2 +\\| 1\\b.*"), failure);
            assertNull(recordedHost.accept());
        }
    }
}
