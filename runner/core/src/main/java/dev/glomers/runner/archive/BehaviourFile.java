package dev.glomers.runner.archive;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code behaviours.csv}, which gets a row when a test has shown behaviours that no finished test of its cell with a
 * lower seed has shown. A behaviour can be in several rows, since tests end in any order, and shards know nothing of
 * each other.
 */
public final class BehaviourFile {
    private static final String NAME = "behaviours.csv";
    private static final List<String> COLUMNS = List.of("cell", "seed", "behaviours");
    private static final Pattern SEED = Pattern.compile("\\d{1,18}");
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{16}");

    private BehaviourFile() {}

    /** @param behaviours their hashes */
    public record Row(String cell, long seed, List<Long> behaviours) {}

    static void add(Path hunt, Row row) {
        Path file = hunt.resolve(NAME);
        String hashes = row.behaviours().stream().map("%016x"::formatted).collect(Collectors.joining(" "));
        String line = CsvText.plainRow(List.of(row.cell(), Long.toString(row.seed()), hashes));
        ArchiveException.writing(file, () -> {
            if (Files.notExists(file) || HuntLog.withoutPartOfRow(file) == 0) {
                Files.writeString(file, CsvText.plainRow(COLUMNS));
            }
            Files.writeString(file, line, StandardOpenOption.APPEND);
        });
    }

    /** Reads the rows one by one, and skips what is invalid. */
    static void read(Path hunt, Consumer<Row> rows) {
        Path file = hunt.resolve(NAME);
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] row = RunTable.fields(line, 0, line.length(), COLUMNS.size());
                if (row.length == COLUMNS.size() && SEED.matcher(row[1]).matches()) {
                    rows.accept(new Row(row[0], Long.parseLong(row[1]), hashes(row[2])));
                }
            }
        } catch (NoSuchFileException e) {
            // Only tests in virtual time in this JVM report behaviours, and earlier releases recorded none.
        } catch (IOException e) {
            throw new ArchiveException(file, "can't be read (" + e + ")", "Delete the file, or hunt again", e);
        }
    }

    private static List<Long> hashes(String field) {
        List<Long> hashes = new ArrayList<>();
        for (String word : field.split(" ", -1)) {
            if (HASH.matcher(word).matches()) {
                hashes.add(Long.parseUnsignedLong(word, 16));
            }
        }
        return hashes;
    }
}
