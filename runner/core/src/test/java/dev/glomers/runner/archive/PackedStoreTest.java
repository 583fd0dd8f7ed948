package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a harness left, packed and unpacked. */
final class PackedStoreTest {
    private static final String OP = "{:index 17, :type :ok, :f :read, :value \"§ <script> </script>\"}\n";

    @TempDir
    private Path store = Path.of("");

    @BeforeEach
    void fill() throws IOException {
        for (String name : new String[] {
            "history.edn",
            "jepsen.log",
            "timeline.html",
            "messages.svg",
            "results.edn",
            "latency-raw.png",
            "node-logs/n0.log",
            "found/linear.svg"
        }) {
            Path file = store.resolve(name);
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, name + OP.repeat(5_000));
        }
        Files.writeString(store.resolve("rate.svg"), "<svg/>");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(store.resolve("theirs.gz")))) {
            out.write(OP.getBytes(StandardCharsets.UTF_8));
        }
    }

    private SortedMap<String, String> files() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(store)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        store.relativize(file).toString(),
                        new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    @Test
    void anUnpackedCopyWithNotesAndItsOriginalBothStay() throws IOException {
        PackedStore.pack(store);
        byte[] original = Files.readAllBytes(store.resolve("history.edn.gz"));
        Path copy = Files.writeString(store.resolve("history.edn"), "; my notes\n" + OP.repeat(5_000));

        PackedStore.unpack(store);
        PackedStore.pack(store);

        assertTrue(Files.readString(copy).startsWith("; my notes"));
        assertArrayEquals(original, Files.readAllBytes(store.resolve("history.edn.gz")));
    }

    @Test
    void unpackedAgainItIsWhatTheHarnessLeft() throws IOException {
        SortedMap<String, String> left = files();
        PackedStore.pack(store);
        SortedMap<String, String> packed = files();
        assertEquals(
                "[found/linear.svg, history.edn.gz, jepsen.log.gz, latency-raw.png, messages.svg.html, node-logs/n0.log.gz,"
                        + " rate.svg, results.edn, theirs.gz, timeline.html]",
                packed.keySet().toString());
        assertTrue(Files.size(store.resolve("timeline.html")) < OP.length() * 500, "a tenth");
        PackedStore.pack(store);
        assertEquals(packed, files(), "it is packed once");
        PackedStore.unpack(store);
        assertEquals(left, files());
    }

    @Test
    void whatWasInterruptedIsDoneAgain() throws IOException {
        SortedMap<String, String> left = files();
        Files.writeString(store.resolve(".history.edn.gz.tmp"), "half of it");
        Files.writeString(store.resolve("jepsen.log.gz"), "in place, but the log was not yet deleted");
        PackedStore.pack(store);
        assertFalse(files().containsKey(".history.edn.gz.tmp"));
        PackedStore.unpack(store);
        assertEquals(left, files());
    }

    @Test
    void aCellWhereSomethingWentWrongIsLeftToBeLookedAt() {
        SampleCells cell = SampleCells.cell("a").expectValid();
        assertTrue(PackedStore.isFor(cell.record()));
        assertFalse(PackedStore.isFor(
                cell.ended(CellStatus.INVALID, 1, "a lost element").record()));
        assertFalse(PackedStore.isFor(SampleCells.cell("b")
                .with(Metric.MSGS_PER_OP, 31)
                .expectBelow(Metric.MSGS_PER_OP, 30, "< 30")
                .record()));
        assertFalse(PackedStore.isFor(SampleCells.cell("c")
                .warned("A thread of node n0 crashed.\nIts log is store/node-logs/n0.log.")
                .record()));
    }
}
