package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.WordTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workloads that {@code glomers init} writes from recordings. */
@Tag("long")
final class HarIT {
    private static final Path RECORDED =
            Path.of("src/test/resources/init/recorded").toAbsolutePath();

    @TempDir
    Path directory;

    private static String glomers(int expectedExitCode, Object... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = Main.run(
                Printed.verbose(Stream.of(arguments).map(Object::toString).toList()), writer, writer);
        assertEquals(expectedExitCode, exitCode, output.toString());
        return output.toString();
    }

    private Path copy(String name, String host) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                WordTable.text(HarIT.class, "polls/" + name).replace("HOST", host));
    }

    private void assertWritten(String... parts) throws IOException {
        String text = Files.readString(directory.resolve("experiment.yaml"));
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in\n" + text));
        assertFalse(text.contains("private-") || text.contains("TOKEN"), text);
    }

    @Test
    void recordingsOfJsonGraphQlFormsAndAProxyMakeOneWorkload() throws IOException {
        needs(Need.PYTHON, Need.NAMESPACES);
        List<Object> arguments = new ArrayList<>(List.of(
                "init",
                directory.resolve("experiment.yaml"),
                "--service",
                "python3 " + ShellWords.quoted(RECORDED.resolve("styles.py"))));
        Stream.of("boxes", "graphql", "forms", "proxy")
                .forEach(name -> arguments.add("--har=" + RECORDED.resolve(name + ".har")));
        glomers(0, arguments.toArray());

        assertWritten("tests 7 of 7", "PATCH /boxes/$box.id", "POST /notes", "query Wallet");
    }

    @Test
    void testsThatTheGuidesHookRecordsCompleteTheDescription() throws IOException, InterruptedException {
        needs(Need.NODE_JS, Need.NAMESPACES);
        Files.copy(Path.of("../docs/examples/record.cjs"), directory.resolve("record.cjs"));
        Path clinic = RECORDED.resolve("clinic.cjs");
        Process tests = new ProcessBuilder("node", "--require", "./record.cjs", clinic.toString(), "test")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(tests.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tests.waitFor(), output);
        glomers(
                0,
                "init",
                directory.resolve("experiment.yaml"),
                "--service",
                "node " + ShellWords.quoted(clinic),
                "--har",
                directory.resolve("tests.har"));

        assertWritten(
                "tests 6 of 7",
                "card: DE12$unique",
                "roomId: $room.id",
                "[$patient.id, $other-patient.id]",
                "userId: $other-user.id",
                "visit-with-kind-urgent");
    }

    @Tag("release")
    @Test
    void theLostVoteIsAlsoFoundWithMeaninglessNamesAndScaledNumbers() throws IOException {
        needs(Need.PYTHON, Need.NAMESPACES);
        Path service = copy("polls.py", "localhost");
        Path recording = copy("session.har", "localhost");
        for (Path file : List.of(service, recording)) {
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace("votes + 1", "votes + 2 ** 30")
                            .replace("polls", "kmz")
                            .replace("vote", "bdx")
                            .replace("title", "gfp"));
        }
        Path experiment = directory.resolve("experiment.yaml");
        glomers(0, "init", experiment, "--service", "python3 " + ShellWords.quoted(service), "--har", recording);

        String failure = glomers(
                1,
                "hunt",
                experiment,
                "--seeds=1",
                "--jobs=1",
                "--no-shrink",
                "--results",
                directory.resolve("results"));

        assertTrue(failure.matches("(?s).*bdx[^\n]*\\| 2147483648 +\\| 2147483648 +\\| 1073741824\\b.*"), failure);
    }

    /** The recording has no cookies, like Chrome's default export. */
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

            assertWritten("session-form:", "after: session");

            String failure = glomers(1, "run", experiment, "--results", results);
            assertTrue(failure.matches("(?s).*votes[^\n]*\\| 2 +\\| 2 +\\| 1\\b.*"), failure);
            assertNull(recordedHost.accept());
        }
    }
}
