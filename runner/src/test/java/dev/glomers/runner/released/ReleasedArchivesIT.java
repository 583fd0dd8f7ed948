package dev.glomers.runner.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What users stored with an earlier release is still there, whole. In each release's project, the directory {@code
 * expected} has what that release exported from its archive. Columns and keys may be added, but none may go or change.
 */
class ReleasedArchivesIT {
    /** Up to version 1.5, tables had the times of options as the experiment spelt them. */
    private static final Map<String, String> AS_NUMBERS = Map.of("latency=2 ms", "2", "nemesis-interval=500 ms", "0.5");

    @TempDir
    Path folder;

    private final List<String> breaks = new ArrayList<>();

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void anOldArchiveSaysTheSame(Release release) throws Exception {
        release.unpackProject(folder);
        Path expected = folder.resolve("expected");

        glomers("list");
        Path output = folder.resolve("output.csv");
        glomers("query", "--format", "csv", "--output", output.toString());
        compareTables(expected.resolve("export.csv"), output);
        for (String view : List.of("cells", "runs")) {
            glomers("query", "select * from " + view, "--format", "csv", "--output", output.toString());
            compareTables(expected.resolve(view + ".csv"), output);
        }

        Path json = folder.resolve("output.json");
        glomers("query", "--format", "json", "--output", json.toString());
        JsonMapper mapper = JsonMapper.shared();
        compareJson("export.json", mapper.readTree(expected.resolve("export.json")), mapper.readTree(json));

        if (Files.exists(folder.resolve("shards"))) {
            compareTables(expected.resolve("merged-cells.csv"), mergeShards());
        }
        release.assertNoBreaks(breaks.stream().distinct().toList());
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everyOldRunIsShownAndGetsAReport(Release release) throws Exception {
        release.unpackProject(folder);
        List<Path> tables = cellTables(folder.resolve("results"));
        assertFalse(tables.isEmpty());
        for (Path table : tables) {
            String run = String.valueOf(table.getParent());
            glomers("show", run);
            glomers("report", run);
            assertTrue(Files.exists(table.resolveSibling("report.html")), run);
        }
    }

    /** Returns the table of the merged run. */
    private Path mergeShards() throws IOException {
        Path merged = folder.resolve("merged");
        Printed merge = Printed.by("merge", folder.resolve("shards").toString(), "--results", merged.toString());
        assertEquals(0, merge.exitCode(), merge::toString);
        return cellTables(merged).get(0);
    }

    private static List<Path> cellTables(Path archive) throws IOException {
        try (Stream<Path> tables = Files.find(archive, 3, (file, attributes) -> file.endsWith("cells.csv"))) {
            return tables.sorted().toList();
        }
    }

    private void glomers(String... line) {
        List<String> whole = Stream.concat(
                        Stream.of(line),
                        Stream.of("--results", folder.resolve("results").toString()))
                .toList();
        Printed printed = Printed.by(whole);
        assertEquals(0, printed.exitCode(), printed.err());
    }

    private void compareTables(Path expected, Path actual) throws IOException {
        Map<String, Map<String, String>> was = table(expected);
        Map<String, Map<String, String>> is = table(actual);
        assertEquals(was.keySet(), is.keySet());
        was.forEach((row, values) -> values.forEach((column, value) -> {
            String today = is.getOrDefault(row, Map.of()).get(column);
            if (today == null) {
                breaks.add(expected.getFileName() + " lost: " + column);
            } else if (!today.equals(AS_NUMBERS.getOrDefault(column.replace("_", "-") + "=" + value, value))) {
                breaks.add("%s, %s: '%s' became '%s'".formatted(expected.getFileName(), column, value, today));
            }
        }));
    }

    private void compareJson(String path, JsonNode was, JsonNode is) {
        if (is.isMissingNode()) {
            breaks.add(path + " is gone");
        } else if (was.isObject()) {
            was.forEachEntry((key, value) -> compareJson(path + "/" + key, value, is.path(key)));
        } else if (was.isArray() && was.size() == is.size()) {
            for (int i = 0; i < was.size(); i++) {
                compareJson(path, was.path(i), is.path(i));
            }
        } else if (!was.equals(is)) {
            breaks.add(path + ": " + was + " became " + is);
        }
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
}
