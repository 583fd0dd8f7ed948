package dev.glomers.bench.process.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.image.Fifos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @TempDir
    Path original;

    @TempDir
    Path copy;

    private Path write(String name) throws IOException {
        Path file = original.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, name);
    }

    private static List<String> names(FileTree tree) {
        return tree.entries().stream().map(entry -> entry.path().toString()).toList();
    }

    @Test
    void aCopyKeepsTimesModesAndLinksButNoSetUserIdBit() throws IOException {
        FileTime time = FileTime.from(Instant.ofEpochSecond(1_700_000_001, 123_456_789));
        Path file = write("a/file");
        Files.createLink(original.resolve("a/second"), file);
        Files.createSymbolicLink(original.resolve("outside"), Path.of("/etc"));
        Files.setAttribute(file, "unix:mode", Integer.parseInt("4555", 8));
        Files.setLastModifiedTime(file, time);
        Files.setLastModifiedTime(original.resolve("a"), time);

        FileTree.of(original).copyTo(copy);

        assertEquals(List.of("", "a", "a/file", "a/second", "outside"), names(FileTree.of(copy)));
        assertEquals(
                "100555", Integer.toOctalString((Integer) Files.getAttribute(copy.resolve("a/file"), "unix:mode")));
        assertEquals(time, Files.getLastModifiedTime(copy.resolve("a/file")));
        assertEquals(time, Files.getLastModifiedTime(copy.resolve("a")));
        assertTrue(Files.isSameFile(copy.resolve("a/file"), copy.resolve("a/second")));
    }

    @Test
    void aFifoIsCopiedWithoutWaitingForAWriter() throws IOException {
        Fifos.create(original.resolve("fifo"), original.resolve("scratch"));

        FileTree.of(original).copyTo(copy);

        assertEquals(List.of("", "fifo"), names(FileTree.of(copy)));
        assertEquals(
                Files.getAttribute(original.resolve("fifo"), "unix:mode"),
                Files.getAttribute(copy.resolve("fifo"), "unix:mode"));
    }

    @Test
    void theResultsOfGlomersAreNoPartOfAProject() throws IOException {
        write("results/index.html");
        write("results/test/20260101T000000Z/run.json");
        write("backups/20260101T000000Z/dump.sql");

        assertEquals(
                List.of("", "backups", "backups/20260101T000000Z", "backups/20260101T000000Z/dump.sql"),
                names(FileTree.ofUser(original)));
    }

    @Test
    void aSelectionKeepsTheDirectoriesOfItsFiles() throws IOException {
        for (String name : List.of("a/b/wanted", "a/b/x", "a/c/x", "ab/x", "d/wanted")) {
            write(name);
        }

        assertEquals(
                List.of("", "a", "a/b", "a/b/wanted", "d", "d/wanted"),
                names(FileTree.of(original).only(entry -> entry.path().endsWith("wanted"))));
    }
}
