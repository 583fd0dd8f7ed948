package dev.glomers.bench.process.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnedDirectoriesTest {
    private static final String DEAD = ProcessOwner.self().replaceFirst("\\+\\d+", "+1");

    @TempDir
    private Path parent = Path.of("");

    private Path directory(String name, String owner) throws IOException {
        Path directory = Files.createDirectory(parent.resolve(name));
        Files.writeString(directory.resolve(OwnedDirectories.OWNER), owner);
        return directory;
    }

    @Test
    void onlyOurDirectoryOfAnEndedJvmIsAnOrphan() throws IOException {
        Path orphan = directory("bench-nodes-1", DEAD);
        directory("bench-nodes-2", ProcessOwner.self());
        directory("bench-nodes-3", DEAD + "-on-another-machine");
        Files.createDirectory(parent.resolve("bench-nodes-4"));
        Files.createSymbolicLink(parent.resolve("bench-nodes-5"), directory("of-the-user", DEAD));
        if (Files.getAttribute(parent, "unix:uid").equals(0)) {
            // Only root can give a directory away, and only root could remove it then.
            Files.setAttribute(directory("bench-nodes-6", DEAD), "unix:uid", 4711);
        }

        assertEquals(List.of(orphan), OwnedDirectories.orphansIn(parent));
    }

    @Test
    void aLaterRunRemovesAnOrphanButNotWhatItLinksTo() throws IOException {
        Path orphan = directory("bench-nodes-1", DEAD);
        Path results = directory("results", DEAD);
        Files.createSymbolicLink(orphan.resolve("storage"), results);

        Path own = OwnedDirectories.create(parent, OwnedDirectories.Purpose.TEST);

        assertFalse(Files.exists(orphan));
        assertTrue(Files.exists(results.resolve(OwnedDirectories.OWNER)));
        assertEquals(ProcessOwner.self(), Files.readString(own.resolve(OwnedDirectories.OWNER)));
    }
}
