package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node meets the rules that both engines share. */
class EngineRulesIT {
    private static final Path CORPUS = Path.of("../measurements/official-verdicts/development");
    private static final String MANY_IDS =
            "-w unique-ids --node-count 1 --concurrency 24 --rate 2000 --time-limit 1 --availability total";

    @TempDir
    Path directory;

    @BeforeEach
    void needPython() {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
    }

    private BenchRun run(Path node, String options) {
        return BenchRun.of(directory, "test --bin " + node.toAbsolutePath().normalize() + " --seed 1 " + options);
    }

    private void assertExitCode(int expected, Path node, String options) {
        BenchRun run = run(node, options);
        assertEquals(expected, run.exitCode(), run::toString);
    }

    private Path script(String text) throws IOException {
        Path script = Files.writeString(directory.resolve("node.sh"), "#!/bin/sh\n" + text + "\n");
        assertTrue(script.toFile().setExecutable(true));
        return script;
    }

    @Tag("short")
    @Test
    void aPoolWithOneThreadForEachProcessorDoesNotStarve() {
        assertExitCode(0, CORPUS.resolve("worker_per_processor.py"), "-w broadcast --node-count 3 --time-limit 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unlocked_writev.py", "unlocked_dup.py"})
    void threadsMixTheirLinesHoweverTheyPrint(String node) {
        assertExitCode(1, CORPUS.resolve(node), MANY_IDS);
    }

    @Test
    void anotherThreadCanRunWhileOneLogs() throws IOException {
        String source = CORPUS.resolve("CheckThenAct.java").toString();
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", directory.toString(), source));
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path node = script("exec '%s' -cp '%s' CheckThenAct".formatted(java, directory));

        BenchRun run = run(node, "-w kafka --node-count 1 --concurrency 8 --key-count 1 --rate 1000 --time-limit 2");

        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(run.text("results.edn").contains(":inconsistent-offsets"), run::toString);
    }

    @Test
    void aRuntimeGetsItsSettingsForVirtualTime() throws IOException {
        Path node = script("echo \"$DOTNET_EnableDiagnostics $DENO_NO_UPDATE_CHECK\" >&2; exec '%s'"
                .formatted(CORPUS.resolve("debugger_fifo.py").toAbsolutePath()));

        BenchRun run = run(node, "-w echo --node-count 1 --time-limit 1");

        assertEquals("0 1\n", run.text("node-logs/n0.log"));
        assertFalse(run.console().contains("Warning"), run::toString);
    }
}
