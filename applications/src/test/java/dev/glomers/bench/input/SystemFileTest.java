package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which workload a scenario gets if its test line has {@code --system}. No test runs here. */
final class SystemFileTest {
    private static final String DEFINITION = """
            workload:
              requests:
                add: {value: $unique, call: [add, $value]}
                read: {read-only: true, at-end: only, call: read}
              check: set
            """;

    private Path root;
    private Path project;

    @BeforeEach
    void createProject(@TempDir Path temporary) throws IOException {
        root = temporary.toRealPath();
        project = Files.createDirectory(root.resolve("shop"));
    }

    @Test
    void aSystemGetsTheWorkloadThatItsFileDefines() throws IOException {
        assertEquals(project.resolve("system.yaml").toString(), workloadOf(DEFINITION, ""));
    }

    @Test
    void aSystemGetsTheBuiltInWorkloadThatItsFileNames() throws IOException {
        assertEquals("g-set", workloadOf("workload: g-set", ""));
    }

    @Test
    void thePathOfAWorkloadStartsBesideTheSystemsFile() throws IOException {
        Path file = Files.writeString(project.resolve("orders.yaml"), DEFINITION);
        assertEquals(file.toString(), workloadOf("workload: ./orders.yaml", ""));
    }

    @Test
    void theFlagReplacesTheWorkloadOfTheFile() throws IOException {
        assertEquals("echo", workloadOf(DEFINITION, "-w echo"));
    }

    @Test
    void aFileWithoutAWorkloadNeedsTheFlag() {
        String message = refusal("cases: [{name: small, workload: echo}]");
        assertTrue(message.contains("system.yaml has no key workload") && message.contains("Add -w"), message);
    }

    @Test
    void aWrongWorkloadIsBlamedOnTheFile() {
        String message = refusal("workload: g-sett");
        assertTrue(message.contains("system.yaml") && message.contains("g-set"), message);
    }

    private String refusal(String keys) {
        return String.valueOf(assertThrows(InvalidTestException.class, () -> workloadOf(keys, ""))
                .getMessage());
    }

    private String workloadOf(String keys, String flags) throws IOException {
        Files.writeString(project.resolve("system.yaml"), "services: {app: {command: [/bin/sh]}}\n" + keys);
        Path scenario = Files.writeString(project.resolve("one.txt"), "test --system ./system.yaml " + flags + "\n");
        return SavedTests.read(scenario, root, new TestDraft())
                .plan()
                .workload()
                .flag();
    }
}
