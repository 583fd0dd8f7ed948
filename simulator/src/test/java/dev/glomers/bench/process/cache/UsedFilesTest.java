package dev.glomers.bench.process.cache;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.tracer.Monitoring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UsedFilesTest {
    @TempDir
    private Path folder = Path.of("");

    private UsedFiles endingWith(String entry) throws IOException {
        UsedFiles used = new UsedFiles();
        used.addFrom(Files.writeString(folder.resolve("list"), "r/node\0" + entry + "\0"));
        return used;
    }

    @Test
    void aListFromWhichTheTracerHasLeftPathsOutIsIncomplete() throws IOException {
        assertFalse(endingWith("?").isComplete());
    }

    @Test
    void chanceLeavesAListComplete() throws IOException {
        UsedFiles used = endingWith(Monitoring.CHANCE);

        assertTrue(used.isComplete());
        assertTrue(used.dependsOnChance());
    }
}
