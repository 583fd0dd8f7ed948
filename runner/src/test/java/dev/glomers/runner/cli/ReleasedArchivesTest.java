package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What users stored with an earlier release is still there, whole. Each archive has the name of its release's commit,
 * and holds runs (without most files of their stores), the shards of another one, and what that release printed of
 * them.
 */
class ReleasedArchivesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"1ab0cfa", "6e40c4ba"})
    void anOldArchiveSaysTheSame(String release) throws IOException {
        unpack(Path.of("src", "test", "released", release + ".tar.gz"));
        Path expected = folder.resolve("expected");

        assertEquals(inTodaysWords(read(expected.resolve("list.txt"))), glomers("list"));
        for (Path shown : files(expected, "show-")) {
            String run = shown.getFileName().toString().replaceFirst("show-(.*?)-(.*)\\.txt", "$1/$2");
            assertEquals(withoutHints(inTodaysWords(read(shown))), withoutHints(glomers("show", run)));
        }

        Path exported = folder.resolve("export.csv");
        glomers("export", "--format", "csv", "--output", exported.toString());
        assertSameTable(expected.resolve("export.csv"), exported);

        Path queried = folder.resolve("query.csv");
        Files.writeString(queried, glomers("query", "select * from cells", "--format", "csv"));
        assertEquals(
                table(expected.resolve("export.csv")).size(), table(queried).size());

        Path merged = folder.resolve("merged");
        assertEquals(
                0,
                Printed.by("merge", folder.resolve("shards").toString(), "--results", merged.toString())
                        .exitCode());
        try (Stream<Path> tables = Files.find(merged, 3, (file, attributes) -> file.endsWith("cells.csv"))) {
            assertSameTable(
                    expected.resolve("merged-cells.csv"), tables.findFirst().orElseThrow());
        }
    }

    /** Replaces the headings and captions that today's screens word differently. The data must stay the same. */
    private static String inTodaysWords(String screen) {
        return screen.replace(" hunt plays ", " hunt tests ")
                .replace(" embedded bench ", " simulator bench ")
                .replace(
                        "Figures are medians, with the first and the third quartile behind them.",
                        "Metrics are medians, followed by the first and the third quartile.");
    }

    /** What a command prints about the archive. The width of its columns depends on where the archive is. */
    private String glomers(String... line) {
        List<String> whole = Stream.concat(
                        Stream.of(line),
                        Stream.of("--results", folder.resolve("results").toString()))
                .toList();
        Printed printed = Printed.by(whole);
        assertEquals(0, printed.exitCode(), printed.err());
        // The path of a log now begins in the current folder.
        String text =
                printed.out().replace(folder + "/", "").replaceAll("its log is results/.*?/cells/.*?/", "its log is ");
        // Old releases did not print the effects of conditions.
        return withoutWidths(text.replaceAll("(?m)^The largest clear effects.*\\n(- .*\\n)+\\n", ""));
    }

    private static String read(Path file) throws IOException {
        // The ✗ of a valid cell that misses a limit now has its own word.
        return withoutWidths(Files.readString(file))
                .replace("✗ valid ", "✗ missed ")
                .replace("✓ invalid ", "⊗ invalid ");
    }

    /** Removes the lines that say where to look next, and the reason of an expected failure, which releases differ in. */
    private static String withoutHints(String screen) {
        return screen.replaceAll(
                "(?m)^(Next: | read results/|wrong-as-expected: The test is invalid, as expected).*\\n", "");
    }

    private static String withoutWidths(String text) {
        return text.replaceAll(" +", " ");
    }

    private static List<Path> files(Path folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> found = files.filter(
                            file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
            assertFalse(found.isEmpty());
            return found;
        }
    }

    /** Every value that was there is there still; further columns may have come. */
    private static void assertSameTable(Path expected, Path actual) throws IOException {
        Map<String, Map<String, String>> was = table(expected);
        Map<String, Map<String, String>> is = table(actual);
        assertEquals(was.keySet(), is.keySet());
        was.forEach((cell, values) -> {
            Map<String, String> kept = new LinkedHashMap<>(is.get(cell));
            kept.keySet().retainAll(values.keySet());
            assertEquals(new TreeMap<>(values), new TreeMap<>(kept));
        });
    }

    private static Map<String, Map<String, String>> table(Path csv) throws IOException {
        Map<String, Map<String, String>> rows = new TreeMap<>();
        try (Reader reader = Files.newBufferedReader(csv)) {
            CSVFormat format = CSVFormat.DEFAULT
                    .builder()
                    .setHeader()
                    .setSkipHeaderRecord(true)
                    .get();
            for (CSVRecord row : format.parse(reader)) {
                Map<String, String> values = row.toMap();
                String run = values.getOrDefault("run-id", values.getOrDefault("run_id", ""));
                rows.put(run + " " + values.get("cell"), values);
            }
        }
        return rows;
    }

    private void unpack(Path archive) throws IOException {
        try (InputStream file = Files.newInputStream(archive);
                TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(file))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path target = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(target.getParent());
                    Files.copy(tar, target);
                }
            }
        }
    }
}
