package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hunt says whether its workload would notice that a real server loses data, and passes either way. */
final class ControlIT {
    private static final Path PROGRAM =
            Path.of("src/test/resources/hunted/durable.py").toAbsolutePath();
    private static final String SYSTEM = """
            question: Are the numbers kept?
            faults: {kill: app}
            options: {concurrency: 2, rate: 10, time-limit: 3, nemesis-interval: 1}
            services:
              app: {command: [/usr/bin/python3, -BS, "%s"], ready: 8080}
            """.formatted(PROGRAM);

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void needsVirtualTime() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private static String workload(String read, String check) {
        return """
                workload:
                  port: 8080
                  requests:
                    add: {value: $unique, http: POST /numbers/$value}
                    read: {read-only: true, http: GET %s}
                  check: %s
                """.formatted(read, check);
    }

    private String hunt(int exitCode, String rest, String control) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), SYSTEM + rest);
        Printed printed = Printed.by(List.of(
                "hunt",
                file.toString(),
                "--seeds",
                "1",
                "--control",
                control,
                "--results",
                folder.resolve("results").toString()));
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed.out();
    }

    private void assertPassesWith(String workload, String words) throws IOException {
        String screen = hunt(0, workload, "last");
        HuntRecord hunt =
                HuntRecord.read(Archive.open(folder.resolve("results")).hunts().get(0));
        assertEquals(1, hunt.testCount());
        assertEquals(List.of(), hunt.finds());
        assertTrue(screen.contains(words), screen);
        for (String report : List.of("report.md", "report.html")) {
            assertTrue(Files.readString(hunt.directory().resolve(report)).contains(words), report);
        }
    }

    @Test
    void aLossThatIsNoticedIsNeitherAFailureNorATest() throws IOException {
        assertPassesWith(workload("/numbers, at-end: only, reply: [int]", "set"), "the workload noticed");
    }

    @Test
    void aBlindWorkloadPassesAndIsToldSo() throws IOException {
        assertPassesWith(
                workload("/errors, at-end: only, reply: [int]", "{none: read}"), "the workload did not notice");
    }

    @Test
    void theCheckSerialNoticesTheLoss() throws IOException {
        assertTrue(hunt(0, workload("/numbers", "serial"), "only").contains("noticed (lost-data)"));
    }

    @Test
    void aClientProgramNoticesTheLoss() throws IOException {
        String client = """
                  test: {command: [/usr/bin/python3, -BS, "%s", client]}
                workload: {client: test}
                """.formatted(PROGRAM);
        assertTrue(hunt(0, client, "only").contains("noticed (client-failed)"));
    }

    @Test
    void aControlThatCannotRunIsRefused() throws IOException {
        hunt(2, workload("/numbers", "{serial: {kills: false}}"), "only");
        hunt(2, workload("/numbers", "serial"), "first");
    }
}
