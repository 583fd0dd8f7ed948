package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JarHashTest {
    private static final String FIRST = DigestUtils.sha256Hex("first");

    @TempDir
    private Path folder = Path.of("");

    private Path jar(String content) throws IOException {
        return Files.setLastModifiedTime(Files.writeString(folder.resolve("a.jar"), content), FileTime.fromMillis(0));
    }

    private Path cache() {
        return folder.resolve("a.jar.hash");
    }

    @Test
    void theHashIsOnlyComputedOnce() throws IOException {
        Path jar = jar("first");
        assertEquals(FIRST, JarHash.of(jar));
        Files.writeString(cache(), Files.readString(cache()).replace(FIRST, "0".repeat(64)));

        assertEquals("0".repeat(64), JarHash.of(jar));
    }

    @Test
    void anotherJarOfTheSameSizeAndTimeHasItsOwnHash() throws IOException {
        assertEquals(FIRST, JarHash.of(jar("first")));
        assertEquals(DigestUtils.sha256Hex("other"), JarHash.of(jar("other")));
    }

    @Test
    void aCacheThatIsCutOffIsIgnored() throws IOException {
        Path jar = jar("first");
        JarHash.of(jar);
        Files.writeString(cache(), Files.readString(cache()).replace(FIRST, FIRST.substring(0, 20)));

        assertEquals(FIRST, JarHash.of(jar));
    }

    @Test
    void aCacheThatCannotBeWrittenIsNoError() throws IOException {
        Files.createDirectory(cache());

        assertEquals(FIRST, JarHash.of(jar("first")));
    }
}
