package dev.glomers.runner.engine;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.runner.run.Cells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell script stands for Maelstrom. It sleeps for an hour, and writes what depends on time and chance. */
final class TracerIT {
    private static final Path PROGRAM =
            Path.of("../../tracer/build/virtual-time").toAbsolutePath().normalize();
    private static final String HARNESS = """
        #!/bin/sh
        mkdir -p store
        sleep 3600 & sleep 1800; wait
        date +%s.%N
        head -c 8 /dev/urandom | od -An -tx8
        """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.VIRTUAL_TIME);
    }

    private Engine engine(String script) throws IOException {
        Path harness = Files.writeString(folder.resolve("maelstrom"), script);
        Files.setPosixFilePermissions(harness, PosixFilePermissions.fromString("rwxr-xr-x"));
        LocalEngine engine = new LocalEngine(
                harness,
                Optional.empty(),
                Path.of("/node"),
                Path.of("/none"),
                "maelstrom 0.2.4",
                MemoryLimits.shareOf(8192),
                2);
        engine.maelstrom().orElseThrow().trace(new Tracer(PROGRAM.toString(), 1));
        return engine;
    }

    private static PreparedTest task(long seed) {
        return Cells.of("echo", "echo", Map.of()).test(seed);
    }

    private static Attempt attempt(Path directory) {
        return attempt(directory, Duration.ofSeconds(30));
    }

    private static Attempt attempt(Path directory, Duration limit) {
        return new Attempt("echo", "run", directory, directory.resolve("console.txt"), limit, () -> {});
    }

    private String console(Engine engine, long seed) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(folder, "test");
        Path console = directory.resolve("console.txt");
        PreparedTest task = task(seed);
        HarnessOutcome outcome = engine.run(task, attempt(directory));
        assertEquals(0, assertInstanceOf(HarnessOutcome.Ended.class, outcome).exitCode(), () -> "see " + console);
        assertEquals(0, engine.traced(task, directory).orElseThrow().guesses(10));
        return Files.readString(console);
    }

    @Test
    void aTestRepeatsFromItsSeedAndWaitsInNoTime() throws Exception {
        Engine engine = engine(HARNESS);

        String first = console(engine, 7);

        assertEquals(first, console(engine, 7));
        assertNotEquals(first, console(engine, 8));
        assertEquals("virtual", engine.provenance().get("clock"));
    }

    @Test
    void aTracedHarnessThatTheKernelKilledRanOutOfMemory() throws Exception {
        Engine engine = engine("#!/bin/sh\nsleep 100 & kill -9 $$\n");

        assertInstanceOf(HarnessOutcome.OutOfMemory.class, engine.run(task(7), attempt(folder)));
    }

    @Test
    @Tag("long")
    void aTestThatStandsStillSaysWhatItWasDoing() throws Exception {
        // The tracer writes its first report after five seconds.
        Engine engine = engine("#!/bin/sh\nmkdir -p store\nwhile :; do :; done\n");

        HarnessOutcome.TimedOut killed = assertInstanceOf(
                HarnessOutcome.TimedOut.class, engine.run(task(7), attempt(folder, Duration.ofSeconds(9))));

        String lastSeen = killed.lastSeen().orElseThrow();
        assertTrue(lastSeen.matches("thread \\d+ of maelstrom computed at 0 s of virtual time, .*"), lastSeen);
    }

    @Test
    void theTracerWorksHere() {
        assertEquals(Optional.empty(), new TracerProgram(PROGRAM).problem());
    }
}
