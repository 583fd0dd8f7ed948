package dev.glomers.bench.debug;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds {@code nodes/debugged.c}, and prepares a short test of it. */
final class DebuggedNode {
    private DebuggedNode() {}

    static PreparedTest test(Path directory, String flags) throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME);
        assumeInstalled("cc");
        Path program = directory.resolve("debugged");
        if (!Files.exists(program)) {
            run("cc", "-g", "-pthread", "-o", program.toString(), "src/test/resources/nodes/debugged.c");
        }
        String line = "test -w unique-ids --node-count 2 --rate 20 --time-limit 2 --seed 1 --bin " + program + flags;
        return SavedTests.fromCommandLine(List.of(line.split(" ", -1)), directory);
    }

    static void assumeInstalled(String program) {
        needs(Need.program(program));
    }

    /** Returns the output of a command that must succeed. */
    static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
