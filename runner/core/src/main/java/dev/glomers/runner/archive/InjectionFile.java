package dev.glomers.runner.archive;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** {@code strikes.jsonl}, which gets a line when a test of a hunt ends. A resumed hunt learns from it, and reports add it up. */
public final class InjectionFile {
    private static final String NAME = "strikes.jsonl";

    private InjectionFile() {}

    /**
     * What one test has struck.
     *
     * @param faults how often each fault took effect, at a point or elsewhere. Only the first row of a session has those with 0
     * @param points those that the test has struck, and those that no test before it has listed
     */
    public record Row(String cell, long seed, Map<String, Long> faults, List<Count> points, CauseEvidence causes) {
        public Row {
            Objects.requireNonNull(cell);
            faults = Map.copyOf(faults);
            points = List.copyOf(points);
            Objects.requireNonNull(causes);
        }
    }

    /** How often a fault has struck at a point that it fits. Similar points have the same group. */
    public record Count(String point, String group, String fault, long struck) {
        public Count {
            Objects.requireNonNull(point);
            Objects.requireNonNull(group);
            Objects.requireNonNull(fault);
        }
    }

    static void add(Path hunt, Row row) {
        Path file = hunt.resolve(NAME);
        ArchiveException.writing(file, () -> {
            HuntLog.withoutPartOfRow(file);
            Files.writeString(file, ArchiveJson.line(row), StandardOpenOption.APPEND);
        });
    }

    /** Reads one row for each test that counts in the hunt, and skips what is invalid. */
    public static void read(HuntRecord hunt, Consumer<Row> rows) {
        Map<String, BitSet> unread = new TreeMap<>();
        hunt.cells()
                .forEach(cell ->
                        unread.put(cell.cell().id(), (BitSet) cell.seeds().clone()));
        readAll(hunt.directory().resolve(NAME), row -> {
            BitSet seeds = unread.get(row.cell());
            long index = row.seed() - hunt.manifest().run().seed();
            if (seeds != null && index >= 0 && index < Integer.MAX_VALUE && seeds.get((int) index)) {
                seeds.clear((int) index);
                rows.accept(row);
            }
        });
    }

    private static void readAll(Path file, Consumer<Row> rows) {
        // Unlike that of Files, this reader accepts a last line that ends within a character.
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                ArchiveJson.readLine(line, Row.class).ifPresent(rows);
            }
        } catch (NoSuchFileException e) {
            // Earlier releases recorded no injections.
        } catch (IOException e) {
            throw new ArchiveException(file, "can't be read (" + e + ")", "Delete the file, or hunt again", e);
        }
    }
}
