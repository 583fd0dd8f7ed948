package dev.glomers.bench.process.tracer;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TracerProgramTest {
    @TempDir
    private Path folder;

    @Test
    void aMachineThatForbidsTracingIsExplained() throws Exception {
        needs(Need.LINUX);
        Path program = Files.writeString(
                folder.resolve("virtual-time"), "#!/bin/sh\necho virtual-time: forbidden >&2; exit 125\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertEquals(
                "virtual-time: forbidden", new TracerProgram(program).problem().orElse(""));
        assertTrue(new TracerProgram(folder.resolve("none"))
                .problem()
                .orElse("")
                .contains("build it with make -C tracer"));
    }
}
