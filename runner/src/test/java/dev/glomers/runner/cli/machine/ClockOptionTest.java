package dev.glomers.runner.cli.machine;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.LocalEngine;
import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class ClockOptionTest {
    @TempDir
    private Path folder = Path.of("");

    private final LocalEngine maelstrom = new LocalEngine(
            Path.of("/m"),
            Optional.empty(),
            Path.of("/node"),
            Path.of("/none"),
            "maelstrom 0.2.4",
            MemoryLimits.shareOf(8192),
            2);

    private String apply(Engine engine, String... arguments) {
        return CommandLine.populateCommand(new ClockOption(), arguments)
                .apply(engine, List.of(), Path.of("/node"), () -> new TracerProgram(tracer()), Optional::empty)
                .text();
    }

    private Path tracer() {
        return folder.resolve("virtual-time");
    }

    private void makeTracer(String script) throws IOException {
        Files.writeString(tracer(), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(tracer(), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void virtualTimeIsUsedWhereTheTracerWorks() throws IOException {
        needs(Need.LINUX);
        makeTracer("exit 0");

        assertEquals(", on the real clock", apply(maelstrom, "--clock", "real"));
        assertFalse(maelstrom.isTraced());
        assertEquals(", in virtual time", apply(maelstrom));
        assertTrue(maelstrom.isTraced());
    }

    @Test
    void whereTheTracerFailsAutoUsesTheRealClockAndSaysWhy() throws IOException {
        needs(Need.LINUX);
        makeTracer("echo not permitted; exit 125");

        assertTrue(apply(maelstrom).startsWith(", on the real clock, because not permitted"), apply(maelstrom));
        assertFalse(maelstrom.isTraced());
        UserError refused = assertThrows(UserError.class, () -> apply(maelstrom, "--clock", "virtual"));
        assertTrue(String.valueOf(refused.getMessage()).startsWith("--clock virtual: not permitted"));
    }

    @Test
    void theBenchRunsAllNodesInVirtualTimeIfPossible() {
        EmbeddedEngine bench = new EmbeddedEngine(StoreDetail.ALL);

        assertEquals(", in virtual time", apply(bench));
        assertTrue(bench.isVirtual(false));
        assertEquals(TracerProgram.ourProblem().isEmpty(), bench.isVirtual(true));
        assertEquals(", on the real clock", apply(bench, "--clock", "real"));
        assertFalse(bench.isVirtual(false));
    }
}
