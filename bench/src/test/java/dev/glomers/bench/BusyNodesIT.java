package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.support.store.WarningsFile;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes that keep their processor busy: by computing, by waiting in a loop, or forever. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(300)
class BusyNodesIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();
    private static final String TEST = "test -w echo --node-count 1 --time-limit 1 --seed 1 ";

    @TempDir
    static Path built;

    @TempDir
    Path directory;

    @BeforeAll
    static void buildTheNode() throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME);
        Process compiler = new ProcessBuilder(
                        "cc", "-O1", "-pthread", "-o", built + "/computing", NODES + "/computing.c")
                .redirectErrorStream(true)
                .start();
        String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, compiler.waitFor(), output);
    }

    private BenchRun run(String flags, String work) {
        return BenchRun.of(
                directory, TEST + flags + " --bin " + built + "/computing -- " + work + " " + NODES + "/echo.sh");
    }

    @Test
    void aNodeMayComputeForSecondsWhenItStarts() {
        // This takes about three seconds of CPU time.
        BenchRun run = run("--clock virtual", "start 600000000");
        assertEquals(0, run.exitCode(), run::toString);
    }

    @Test
    void aThreadMayPollUntilASleepingThreadWakesUp() {
        BenchRun run = run("--clock virtual", "wait-for-sleeper");
        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
    }

    @Test
    void anEndlessComputationEndsTheTestAndNamesItsProgramAndThread() {
        BenchRun run = run("--clock virtual --compute-limit 1", "forever");
        assertEquals(255, run.exitCode(), run::toString);
        assertTrue(
                run.console().matches("(?s).*Node n0 used 1 s .* thread \\d+ \\(warm-up\\) of computing.*"),
                run::toString);
    }

    @Test
    @Tag("long")
    void aNodeThatIsNeverIdleRunsOnTheRealClockIfTheClockIsAutomatic() {
        BenchRun run = BenchRun.of(directory, TEST + "--clock auto --compute-limit 1 --bin " + NODES + "/busy.sh");
        assertEquals(0, run.exitCode(), run::toString);
        List<Warning> warnings = WarningsFile.read(run.file("")).orElseThrow();
        assertEquals(Warning.Kind.REAL_CLOCK, warnings.get(0).kind(), run::toString);
    }
}
