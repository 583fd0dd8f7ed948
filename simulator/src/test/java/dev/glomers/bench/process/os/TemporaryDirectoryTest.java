package dev.glomers.bench.process.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoryTest {
    @Test
    void otherUsersCannotEnterThatOfAnOrdinaryUser() throws IOException {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            Path path = temporary.path();
            assumeFalse(Files.getAttribute(path, "unix:uid").equals(0), "the nodes of root may run as other users");

            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
        }
    }

    @Test
    void keepsEmptyDirectoriesThatItDidNotCreate(@TempDir Path parent) throws IOException {
        Path neighbour = Files.createDirectory(parent.resolve("neighbour"));
        Path storage = Files.createDirectory(parent.resolve("storage"));

        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            temporary.shortened(temporary.createWhileUsed(storage), "storage");
        }

        assertTrue(Files.isDirectory(neighbour));
        assertTrue(Files.isDirectory(storage));
    }

    @Test
    void deletesTheDirectoriesThatItCreatedUnlessANodeUsedThem(@TempDir Path store) throws IOException {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            temporary.createWhileUsed(store.resolve("unused/n0"));
            temporary.createWhileUsed(store.resolve("used/n0"));
            Files.writeString(
                    temporary.createWhileUsed(store.resolve("used/n1")).resolve("data"), "7");
        }

        assertFalse(Files.exists(store.resolve("unused")));
        assertFalse(Files.exists(store.resolve("used/n0")));
        assertEquals("7", Files.readString(store.resolve("used/n1/data")));
    }
}
