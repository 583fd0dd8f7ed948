package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeStorageIT {
    private static final String PREALLOCATES = "src/test/resources/verdicts/valid-cell-keeps-files/files.yaml";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aValidCellDoesNotKeepWhatItsNodePreallocated() {
        Printed printed = Printed.by("run", PREALLOCATES, "--engine", "simulator", "--results", directory.toString());
        assertEquals(0, printed.exitCode(), printed::toString);
        assertTrue(Removal.bytes(directory) < 1 << 20, () -> Removal.bytes(directory) + " bytes");
    }

    @Test
    void aFailedCellKeepsItsNodesFilesCompressedAndFollowsNoLink() throws IOException, InterruptedException {
        Path store = directory.resolve("store");
        Path node = Files.createDirectories(store.resolve("node-storage/n0/" + "wal".repeat(40)));
        Path outside = Files.writeString(
                Files.createDirectories(directory.resolve("mine")).resolve("file"), "mine");
        Files.write(node.resolve("log"), new byte[8 << 20]);
        Files.writeString(node.resolve("term"), "7");
        Files.createSymbolicLink(node.resolve("link"), directory.resolve("mine"));

        NodeStorage.settle(
                store, SampleCells.cell("a").ended(CellStatus.INVALID, 1, "").record());

        assertFalse(Files.exists(store.resolve("node-storage")));
        assertTrue(Removal.bytes(store) < 100_000);
        assertEquals("mine", Files.readString(outside));
        Process tar = new ProcessBuilder("tar", "xzf", NodeStorage.PACKED)
                .directory(store.toFile())
                .start();
        assertEquals(0, tar.waitFor());
        assertEquals(8 << 20, Files.size(node.resolve("log")));
        assertEquals("7", Files.readString(node.resolve("term")));
        assertTrue(Files.isSymbolicLink(node.resolve("link")));
    }
}
