package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CellDirectoryTest {
    @Test
    void aNewFolderHasThePathThatWasAskedFor(@TempDir Path folder) {
        Path relative = Path.of("").toAbsolutePath().relativize(folder.resolve("results/echo"));
        assertEquals(relative, CellDirectory.create(relative));
    }

    @Test
    void aFolderMovesToAnotherFileSystem(@TempDir Path folder) throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory), "needs a second file system");
        assumeFalse(Files.getFileStore(memory).equals(Files.getFileStore(folder)), "needs a second file system");
        Path from = Files.createTempDirectory(memory, "glomers-test-");
        try {
            Files.writeString(Files.createDirectories(from.resolve("node-logs")).resolve("n0.log"), "ready");
            Files.createSymbolicLink(from.resolve("latest"), Path.of("node-logs"));
            Path to = folder.resolve("store");
            CellDirectory.move(from, to);
            assertEquals("ready", Files.readString(to.resolve("latest/n0.log")));
            assertEquals(Path.of("node-logs"), Files.readSymbolicLink(to.resolve("latest")));
            assertFalse(Files.exists(from));
        } finally {
            PathUtils.delete(from);
        }
    }
}
