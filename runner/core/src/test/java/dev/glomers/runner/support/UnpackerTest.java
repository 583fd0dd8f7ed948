package dev.glomers.runner.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnpackerTest {
    private static final long MAX_BYTES = 100;
    private static final int MAX_FILES = 5;

    @TempDir
    private Path folder = Path.of("");

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, "UTF-8");

    private void add(String name, String content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, true);
        byte[] data = content.getBytes(StandardCharsets.UTF_8);
        entry.setSize(data.length);
        tar.putArchiveEntry(entry);
        tar.write(data);
        tar.closeArchiveEntry();
    }

    private void addLink(String name, byte type, String target) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, type);
        entry.setLinkName(target);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
    }

    private void unpack() throws IOException {
        tar.close();
        unpack(new ByteArrayInputStream(bytes.toByteArray()), MAX_BYTES);
    }

    private void unpack(InputStream packed, long maxBytes) throws IOException {
        try (TarArchiveInputStream in = new TarArchiveInputStream(packed, "UTF-8")) {
            new Unpacker(maxBytes, MAX_FILES).unpack(in, folder);
        }
    }

    @Test
    void filesAreUnpackedAndSymbolicLinksAndDevicesSkipped() throws IOException {
        add("store/echo/1/results.edn", "{}");
        addLink("store/latest", TarConstants.LF_SYMLINK, "/etc");
        addLink("store/tty", TarConstants.LF_CHR, "");
        addLink("store/pipe", TarConstants.LF_FIFO, "");

        unpack();

        assertEquals("{}", Files.readString(folder.resolve("store/echo/1/results.edn")));
        assertEquals(List.of("echo"), names(folder.resolve("store")));
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void aHardLinkIsACopyOfWhatTheArchiveHasAndOfNothingElse() throws IOException {
        add("backup/results.edn", "{}");
        addLink("store/results.edn", TarConstants.LF_LINK, "backup/results.edn");
        addLink("store/passwd", TarConstants.LF_LINK, "/etc/passwd");

        unpack();

        assertEquals("{}", Files.readString(folder.resolve("store/results.edn")));
        assertEquals(List.of("results.edn"), names(folder.resolve("store")));
    }

    @Test
    void aCopyForAHardLinkCountsAsWritten() throws IOException {
        add("a", "x".repeat(60));
        addLink("b", TarConstants.LF_LINK, "a");

        assertThrows(Unpacker.Refused.class, this::unpack);
    }

    /** Made with tar -S of a file with "start", a hole up to its millionth byte, and "end". */
    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax-0.0", "pax-0.1", "pax-1.0"})
    void aFileWithHolesIsWholeAndCountsWithThem(String format) throws IOException {
        Path packed = Path.of("src/test/resources/archives/sparse-" + format + ".tar.gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
            unpack(in, 1_000_003);
        }

        assertEquals("start" + "\0".repeat(999_995) + "end", Files.readString(folder.resolve("holes")));
        try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
            assertThrows(Unpacker.Refused.class, () -> unpack(in, 1_000_002));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"store/../../x", "store\\..\\x"})
    void aNameThatLeavesTheFolderIsRefused(String name) throws IOException {
        add(name, "x");

        assertThrows(Unpacker.Refused.class, this::unpack);
    }

    /** Info-ZIP writes {@code ../} if it is asked for {@code ../store}, and {@code tar -P} whole paths. */
    @ParameterizedTest
    @ValueSource(strings = {"a/b", "./a/b", "/a/b", "../a/b", "/../a/b", "a\\b"})
    void aNameIsReadAsOneInsideTheFolder(String name) throws IOException {
        add(name, "x");

        unpack();

        assertEquals("x", Files.readString(folder.resolve("a/b")));
    }

    @Test
    void moreBytesThanAllowedAreNotWritten() throws IOException {
        add("a", "x".repeat(60));
        add("b", "x".repeat(60));

        assertThrows(Unpacker.Refused.class, this::unpack);
    }

    @Test
    void moreFilesThanAllowedAreNotWritten() throws IOException {
        for (int i = 0; i <= MAX_FILES; i++) {
            add("f" + i, "");
        }

        assertThrows(Unpacker.Refused.class, this::unpack);
    }
}
