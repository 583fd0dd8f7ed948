package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.program.SearchPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * In virtual time, a seed gives the same history in any language. The ids in it come from the clocks, the random
 * numbers and the process id that a node sees.
 */
class LanguagesIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();
    private static final int RUNS = Boolean.getBoolean("glomers.long") ? 3 : 2;

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.VIRTUAL_TIME);
    }

    @ParameterizedTest
    @CsvSource({"bash, unique.sh", "python3, unique.py", "node, unique.js", "perl, unique.pl", "ruby, unique.rb"})
    void aScriptRepeats(String interpreter, String file, @TempDir Path directory) {
        assertRepeats(directory, find(interpreter), List.of(NODES.resolve(file).toString()));
    }

    @ParameterizedTest
    @CsvSource({"cc -pthread, unique.c", "c++ -pthread -static, unique.cpp", "go build, unique.go"})
    void aCompiledProgramRepeats(String compiler, String file, @TempDir Path directory)
            throws IOException, InterruptedException {
        String program = directory.resolve("node").toString();
        compile(compiler, "-o", program, NODES.resolve(file).toString());
        assertRepeats(directory, program, List.of());
    }

    @Test
    @Tag("long")
    void aJavaProgramRepeats(@TempDir Path directory) throws IOException, InterruptedException {
        compile(
                "javac",
                "-d",
                directory.toString(),
                NODES.resolve("Unique.java").toString());
        assertRepeats(directory, find("java"), List.of("-cp", directory.toString(), "Unique"));
    }

    private static void compile(String compiler, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(compiler.split(" ", -1)));
        command.set(0, find(command.get(0)));
        Collections.addAll(command, arguments);
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
    }

    private static String find(String tool) {
        needs(Need.program(tool));
        return SearchPath.ours().find(tool).orElseThrow().toString();
    }

    private static void assertRepeats(Path directory, String program, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("test", "--clock", "virtual", "-w", "unique-ids"));
        Collections.addAll(command, "--node-count", "2", "--time-limit", "1", "--rate", "20", "--seed", "7");
        Collections.addAll(command, "--bin", program, "--");
        command.addAll(arguments);
        String first = null;
        for (int i = 0; i < RUNS; i++) {
            BenchRun run = BenchRun.of(directory, command);
            assertEquals(0, run.exitCode(), run::toString);
            assertEquals(List.of(), run.warnings(), run::toString);
            first = first == null ? run.text("history.edn") : first;
            assertEquals(first, run.text("history.edn"));
        }
    }
}
