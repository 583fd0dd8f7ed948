package dev.glomers.runner.combinations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * What a {@code glomers run} or a {@code glomers merge} has left behind.
 *
 * @param archive the directory that it got with {@code --results}, which has at most one run
 * @param junit the file that it got with {@code --junit}
 */
record Outcome(String command, int exitCode, Events events, boolean isInterrupted, Path archive, Path junit) {
    /** The exit code for a wrong command line or input. */
    private static final int REFUSED = 2;

    boolean isRefusal() {
        return exitCode == REFUSED;
    }

    /** The directory of the run. Two would mean that a resumption has begun anew. */
    Optional<Path> run() throws IOException {
        if (!Files.isDirectory(archive)) {
            return Optional.empty();
        }
        try (Stream<Path> manifests = Files.find(archive, 3, (file, attributes) -> file.endsWith("run.json"))) {
            List<Path> runs = manifests.map(Path::getParent).toList();
            assertTrue(runs.size() <= 1, () -> "The archive has several runs: " + runs);
            return runs.stream().findFirst();
        }
    }

    /** The rows of {@code cells.csv}, if there is such a file. */
    List<Map<String, String>> rows() throws IOException {
        Optional<Path> table = run().map(run -> run.resolve("cells.csv")).filter(Files::exists);
        if (table.isEmpty()) {
            return List.of();
        }
        try (CSVParser rows = CSVParser.parse(
                Files.readString(table.get()),
                CSVFormat.DEFAULT.builder().setHeader().get())) {
            return rows.stream().map(CSVRecord::toMap).toList();
        }
    }

    /** The different reports of a {@link Program} in the logs of this row's test. */
    Set<String> reports(Map<String, String> row) throws IOException {
        Set<String> reports = new TreeSet<>();
        Path test = run().orElseThrow().resolve("cells").resolve(row.get("cell"));
        if (!Files.isDirectory(test)) {
            return reports;
        }
        try (Stream<Path> logs = Files.find(
                test, Integer.MAX_VALUE, (file, attributes) -> file.toString().matches(".*/node-logs/n\\d+\\.log"))) {
            for (Path log : logs.toList()) {
                Files.readAllLines(log).stream()
                        .filter(line -> line.startsWith(Program.REPORT))
                        .forEach(reports::add);
            }
        }
        return reports;
    }
}
