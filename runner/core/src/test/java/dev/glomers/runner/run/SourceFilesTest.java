package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceFilesTest {
    private static final Instant START = Instant.parse("2026-11-23T10:30:00Z");

    @TempDir
    private Path folder = Path.of("");

    private int second;

    /** Saves a file a second later than the one before. */
    private Path save(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return Files.setLastModifiedTime(file, FileTime.from(START.plusSeconds(second++)));
    }

    @BeforeEach
    void someFiles() throws IOException {
        save("main.go", "package main");
        save("README", "A node");
    }

    @Test
    void aSavedFileIsNoticedOnce() throws IOException {
        SourceFiles files = SourceFiles.in(folder, Set.of());
        assertEquals(List.of(), files.changes());
        Path main = save("main.go", "package other");
        assertEquals(List.of(main), files.changes());
        assertEquals(List.of(), files.changes());
        Path added = save("more/log.go", "package more");
        assertEquals(List.of(added), files.changes());
        Files.delete(main);
        assertEquals(List.of(main), files.changes());
    }

    @Test
    void whatBuildsAndTestsWriteDoesNotCount() throws IOException {
        SourceFiles files = SourceFiles.in(folder, Set.of(folder.resolve("results")));
        save("main.go", "package main");
        save("my-node", "\u007fELF\0\1");
        save(".main.go.swp", "an editor's file");
        save("target/debug/notes", "by cargo");
        save("results/run.json", "{}");
        save("node.log", "started");
        assertEquals(List.of(), files.changes());
    }

    @Test
    void anExecutableThatOthersBuildCounts() throws IOException {
        Path node = save("my-node", "\u007fELF\0\1");
        SourceFiles files = SourceFiles.only(Set.of(node));
        save("main.go", "package other");
        assertEquals(List.of(), files.changes());
        save("my-node", "\u007fELF\0\2");
        assertEquals(List.of(node), files.changes());
    }

    @Test
    void aFileThatATestHasUsedIsWatchedWhereverItIs(@TempDir Path elsewhere) throws IOException {
        Path data = Files.write(elsewhere.resolve("table.bin"), new byte[] {0, 1});
        Path missing = elsewhere.resolve("override.txt");
        SourceFiles files = SourceFiles.only(Set.of());
        files.watchUsed(Set.of(data, missing));
        assertEquals(List.of(), files.changes());

        Files.write(data, new byte[] {0, 1, 2});
        Files.createFile(missing);

        assertEquals(List.of(missing, data), files.changes());
        assertEquals(List.of(), files.changes());
    }
}
