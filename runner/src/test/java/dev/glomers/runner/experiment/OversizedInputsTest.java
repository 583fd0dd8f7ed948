package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small experiments that would take minutes or all memory are refused with the limit that they exceed. */
final class OversizedInputsTest {
    private static final String WORKLOAD = """
            node: echo
            workload:
              check: set
              requests:
                read: {read-only: true, send: {type: read}, reply: {value: [int]}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private void assertRefused(String experiment, String limit) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), "question: q\n" + experiment);
        ReadResult read = new ExperimentReader(new ExperimentFiles(directory)).read(file);
        String problems =
                assertInstanceOf(ReadResult.Rejected.class, read).problems().toString();
        assertTrue(problems.contains(limit), problems);
    }

    private static String lines(int count, String format) {
        return IntStream.range(0, count)
                .mapToObj(i -> format.formatted(i) + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void aChoiceOfThousandsDoesNotOverflowTheStack() throws IOException {
        assertRefused(
                WORKLOAD + "    add: {value: '$" + "a|".repeat(30_000) + "b', send: {type: add}}", "10000 characters");
    }

    @Test
    void aWorkloadHasAtMost5000Variables() throws IOException {
        assertRefused(
                WORKLOAD + "    add: {value: '" + "$unique ".repeat(5_001) + "', send: {type: add}}", "5000 variables");
    }

    @Test
    void aWorkloadHasAtMost500Requests() throws IOException {
        assertRefused(WORKLOAD + lines(500, "    add%d: {send: {type: add}}"), "at most 500");
    }

    @Test
    void aSystemHasAtMost500Services() throws IOException {
        assertRefused(
                "workload: {client: s0}\nservices:\n" + lines(501, "  s%d: {command: [sleep, 1]}"), "at most 500");
    }

    @Test
    void aPatternThatFansOutIsRefused() throws IOException {
        for (int i = 0; i < 22; i++) {
            Files.createDirectory(directory.resolve("student-" + i));
        }
        assertRefused("workload: echo\nnodes: {from: '" + "*/../".repeat(9) + "*/', command: ./node}", "at most 10000");
    }
}
