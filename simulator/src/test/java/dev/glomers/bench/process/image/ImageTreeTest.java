package dev.glomers.bench.process.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageTreeTest {
    @TempDir
    Path directory;

    private ImageTree unpack(ArchiveBuilder... layers) throws IOException {
        ImageTree tree = new ImageTree(Files.createDirectory(directory.resolve("root")));
        for (ArchiveBuilder layer : layers) {
            tree.apply(new TarArchiveInputStream(new ByteArrayInputStream(layer.finish()), "UTF-8"));
        }
        return tree;
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void whiteoutsDeleteOnlyFilesOfEarlierLayers() throws IOException {
        unpack(
                new ArchiveBuilder().file("a/old", "").file("b/gone/x", "").file("b/kept", ""),
                new ArchiveBuilder()
                        .file("a/new", "")
                        .file("a/.wh..wh..opq", "")
                        .file("b/.wh.gone", ""));

        assertEquals(List.of("root/a/new", "root/b/kept"), files());
    }

    @Test
    void noEntryLeavesTheRoot() throws IOException {
        Files.writeString(directory.resolve("mine"), "");
        unpack(new ArchiveBuilder()
                .file("../one", "")
                .link("up", "../..")
                .file("up/two", "")
                .link("out", directory.toString())
                .file("out/.wh.mine", "")
                .file("../.wh.mine", "")
                .file(".wh...", ""));

        assertEquals(List.of("mine", "root/one", "root/two"), files());
    }

    @Test
    void namesNeedNotBeAscii() throws IOException {
        ImageTree tree = unpack(new ArchiveBuilder().file("a/Fő", "text").link("b/link", "../a/Fő"));

        assertEquals("text", Files.readString(tree.resolve("/b/link")));
    }

    @Test
    void aForeignOrDamagedArchiveIsNamed() throws IOException {
        Path foreign = new ArchiveBuilder().file("a", "").writeImage(directory.resolve("a.tar"), "s390x", "{}");
        Path damaged = Files.writeString(directory.resolve("b.tar"), "no archive".repeat(100));

        assertTrue(assertThrows(ImageException.class, () -> Images.inArchive(foreign))
                .found()
                .contains("linux/s390x"));
        assertTrue(assertThrows(ImageException.class, () -> Images.inArchive(damaged))
                .found()
                .contains("damaged"));
    }
}
