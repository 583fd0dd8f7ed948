package dev.glomers.runner.engine.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MaelstromVersionTest {
    private static final Optional<String> VERSION = Optional.of("0.2.5-SNAPSHOT");

    @TempDir
    private Path folder = Path.of("");

    private static byte[] jar() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("maelstrom/core.clj"));
            zip.putNextEntry(new ZipEntry("META-INF/maven/maelstrom/maelstrom/pom.properties"));
            zip.write("version=0.2.5-SNAPSHOT\n".getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    private Path tarball(String name, byte[] content) throws IOException {
        Path file = folder.resolve("maelstrom.tar.bz2");
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new BZip2CompressorOutputStream(Files.newOutputStream(file)))) {
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setSize(content.length);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
        return file;
    }

    @Test
    void aMaelstromKnowsItsVersionAlsoInATarball() throws IOException {
        assertEquals(VERSION, MaelstromRelease.versionOfJar(Files.write(folder.resolve("maelstrom.jar"), jar())));
        assertEquals(VERSION, MaelstromRelease.versionOfTarball(tarball("maelstrom/lib/maelstrom.jar", jar())));
    }

    @Test
    void otherFilesHaveNone() throws IOException {
        assertEquals(Optional.empty(), MaelstromRelease.versionOfJar(folder.resolve("none")));
        assertEquals(Optional.empty(), MaelstromRelease.versionOfTarball(folder.resolve("none")));
        assertEquals(
                Optional.empty(), MaelstromRelease.versionOfTarball(Files.writeString(folder.resolve("text"), "text")));
        assertEquals(Optional.empty(), MaelstromRelease.versionOfTarball(tarball("maelstrom/README.md", new byte[3])));
    }
}
