package dev.glomers.bench.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.process.tracer.TracerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds {@code nodes/debugged.c}, and prepares a short test of it. */
final class DebuggedNode {
    private DebuggedNode() {}

    static PreparedTest test(Path directory, String flags) throws IOException, InterruptedException {
        assumeTrue(TracerProgram.ourProblem().isEmpty(), "nodes can't run in virtual time");
        assumeInstalled("cc");
        Path program = directory.resolve("debugged");
        if (!Files.exists(program)) {
            run("cc", "-g", "-pthread", "-o", program.toString(), "src/test/resources/nodes/debugged.c");
        }
        String line = "test -w unique-ids --node-count 2 --rate 20 --time-limit 2 --seed 1 --bin " + program + flags;
        return SavedTests.fromCommandLine(List.of(line.split(" ", -1)), directory);
    }

    static void assumeInstalled(String program) {
        assumeTrue(SearchPath.ours().find(program).isPresent(), program + " is not in the PATH");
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
