package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewArchiveTest {
    @Test
    void gitIgnoresANewArchiveUntilTheUserDecidesOtherwise(@TempDir Path directory) throws IOException {
        Archive archive = Archive.open(directory.resolve("results"));
        Path ignored = archive.folder().resolve(".gitignore");

        archive.create();
        assertTrue(Files.readAllLines(ignored).contains("*"));

        Files.createDirectory(archive.folder().resolve("broadcast"));
        Files.delete(ignored);
        archive.create();
        assertFalse(Files.exists(ignored));
    }

    @Test
    void gitIgnoresAnArchiveThatWasMadeAsAnEmptyDirectory(@TempDir Path directory) throws IOException {
        Archive.open(directory).create();

        assertTrue(Files.readAllLines(directory.resolve(".gitignore")).contains("*"));
    }
}
