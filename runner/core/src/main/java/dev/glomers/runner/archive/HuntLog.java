package dev.glomers.runner.archive;

import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.compat.HuntRows;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code plays.csv}, which gets a row when a test ends. An incomplete last row is ignored. */
final class HuntLog implements Closeable {
    private static final List<String> COLUMNS = List.of(
            "cell",
            "seed",
            "at-ms",
            "failure",
            "conditions",
            "signature",
            "has-evidence",
            "ops",
            "ok-ops",
            "cpu-ms",
            "missed-faults",
            "passes-without-faults",
            "ending",
            "observations");

    private static final int ENDING = COLUMNS.indexOf("ending");
    private static final int OBSERVATIONS = COLUMNS.indexOf("observations");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private final Path file;
    private final BufferedWriter out;

    /** Opens the file to add rows, and creates it if it is missing. */
    HuntLog(Path file) {
        this.file = file;
        try {
            if (Files.notExists(file) || withoutPartOfRow(file) == 0) {
                Files.writeString(file, CsvText.plainRow(COLUMNS));
            }
            out = Files.newBufferedWriter(file, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw ArchiveException.notWritten(file, e);
        }
    }

    /** Removes an incomplete last row, and returns the length of the rest. */
    static long withoutPartOfRow(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            long length = bytes.length();
            for (; length > 0; length--) {
                bytes.seek(length - 1);
                if (bytes.read() == '\n') {
                    break;
                }
            }
            bytes.setLength(length);
            return length;
        }
    }

    void add(TestRow test) {
        String row = CsvText.plainRow(List.of(
                test.cell(),
                Long.toString(test.seed()),
                Long.toString(test.atMs()),
                CsvText.guarded(test.failure()),
                written(test.conditions()),
                CsvText.guarded(test.signature()),
                Boolean.toString(test.evidence().testsWithoutEvidence() == 0),
                Long.toString(test.evidence().ops()),
                Long.toString(test.evidence().okOps()),
                Long.toString(test.cpuMs()),
                String.join(" ", test.missedFaults()),
                Boolean.toString(test.passesWithoutFaults()),
                test.ending().label(),
                written(test.observations())));
        ArchiveException.writing(file, () -> out.append(row).flush());
    }

    @Override
    public void close() {
        ArchiveException.writing(file, out::close);
    }

    /** Reads all tests one by one, and skips invalid rows. */
    static void read(Path file, Consumer<TestRow> tests) {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            String line = lines.readLine();
            int inHeader = line == null ? 0 : line.split(",", -1).length;
            while ((line = lines.readLine()) != null) {
                String[] row = HuntRows.current(RunTable.fields(line, 0, line.length(), inHeader), inHeader);
                if (row.length == COLUMNS.size()) {
                    test(row).ifPresent(tests);
                }
            }
        } catch (NoSuchFileException e) {
            // The hunt was interrupted before its first test.
        } catch (IOException e) {
            throw new ArchiveException(file, "can't be read (" + e + ")", "Name a hunt's directory, or hunt again", e);
        }
    }

    private static Optional<TestRow> test(String[] row) {
        if (!IntStream.of(1, 2, 7, 8, 9).allMatch(i -> NUMBER.matcher(row[i]).matches())) {
            return Optional.empty();
        }
        long seed = Long.parseLong(row[1]);
        long atMs = Long.parseLong(row[2]);
        Optional<HuntRecord.Ending> ending = Stream.of(HuntRecord.Ending.values())
                .filter(each -> each.label().equals(row[ENDING]))
                .findFirst();
        Optional<List<Observation>> observations = observations(row[OBSERVATIONS]);
        if (ending.isEmpty() || observations.isEmpty()) {
            return Optional.empty();
        }
        boolean lacksEvidence = row[3].isEmpty() && row[6].equals("false");
        HuntEvidence evidence = new HuntEvidence(lacksEvidence ? 1 : 0, Long.parseLong(row[7]), Long.parseLong(row[8]));
        List<String> missed = row[10].isEmpty() ? List.of() : List.of(row[10].split(" ", -1));
        return Optional.of(new TestRow(
                row[0],
                seed,
                atMs,
                row[3],
                read(row[4]),
                row[5],
                evidence,
                Long.parseLong(row[9]),
                missed,
                row[11].equals("true"),
                ending.get(),
                observations.get()));
    }

    /** {@code fault:kill:passed::&request:add:not-tested:it+never+succeeded:} */
    private static String written(List<Observation> observations) {
        return observations.stream()
                .map(each -> each.fields().stream()
                        .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(":")))
                .collect(Collectors.joining("&"));
    }

    /** Empty if one is damaged. */
    private static Optional<List<Observation>> observations(String written) {
        String[] entries = written.isEmpty() ? new String[0] : written.split("&", -1);
        List<Observation> read = Stream.of(entries)
                .flatMap(entry ->
                        Observation.ofFields(Stream.of(entry.split(":", -1))
                                        .map(HuntLog::decoded)
                                        .toList())
                                .stream())
                .toList();
        return read.size() == entries.length ? Optional.of(read) : Optional.empty();
    }

    /** {@code nemesis=kill&nemesis-interval=3} */
    private static String written(SortedMap<String, String> conditions) {
        List<String> written = new ArrayList<>();
        conditions.forEach((name, value) -> written.add(URLEncoder.encode(name, StandardCharsets.UTF_8) + "="
                + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        return String.join("&", written);
    }

    private static SortedMap<String, String> read(String conditions) {
        SortedMap<String, String> read = new TreeMap<>();
        for (String condition : conditions.split("&", -1)) {
            int equals = condition.indexOf('=');
            if (equals > 0) {
                read.put(decoded(condition.substring(0, equals)), decoded(condition.substring(equals + 1)));
            }
        }
        return read;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
