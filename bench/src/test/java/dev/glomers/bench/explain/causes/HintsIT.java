package dev.glomers.bench.explain.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.SolverNodes;
import dev.glomers.bench.check.StoredSpacetime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each hint needs a row in {@code hints.txt}: its name, a pattern for its symptom, a node that has the mistake, and a node
 * that has the symptom for another reason. The options of the nodes are in the tables of {@code SolversMistakesIT}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HintsIT {
    /** A node appears in several rows, and runs only once. */
    private final Map<String, String> reports = new TreeMap<>();

    @ParameterizedTest
    @EnumSource(Hint.class)
    void aHintGoesToItsMistakeAndNotToAnotherWithTheSameSymptom(Hint hint, @TempDir Path directory) throws IOException {
        List<List<String>> cases = rows("hints.txt").stream()
                .filter(row -> row.get(0).equals(hint.name()))
                .toList();
        assertFalse(cases.isEmpty(), "hints.txt has no row for " + hint);
        Pattern words = Pattern.compile(
                Stream.of(hint.format().split("%s", -1)).map(Pattern::quote).collect(Collectors.joining(".{0,80}")));

        for (List<String> row : cases) {
            Pattern symptom = Pattern.compile(row.get(1));
            String ofMistake = report(row.get(2), directory);
            String ofOtherReason = report(row.get(3), directory);

            assertTrue(symptom.matcher(ofMistake).find(), () -> "no symptom: " + ofMistake);
            assertTrue(words.matcher(ofMistake).find(), () -> "no hint: " + ofMistake);
            assertTrue(symptom.matcher(ofOtherReason).find(), () -> "another symptom: " + ofOtherReason);
            assertFalse(words.matcher(ofOtherReason).find(), () -> "a hint without evidence: " + ofOtherReason);
        }
    }

    @Test
    void noCauseMakesUpAHintOfItsOwn() throws IOException {
        List<String> authors = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../simulator/src/main/java/dev/glomers/bench/explain/causes"))) {
            for (Path file : files.toList()) {
                if (Files.readString(file).contains("withHint(")) {
                    authors.add(file.getFileName().toString());
                }
            }
        }

        assertEquals(List.of("Hint.java"), authors);
    }

    /** A timer that never runs looks like a node that has none, so neither may be told what its code lacks. */
    @Test
    void aNodeThatSendsNothingGetsNoAdvice(@TempDir Path directory) throws IOException {
        String report = report("broadcast starved-timer", directory);

        assertTrue(report.contains("sent it to no other node"), report);
        assertFalse(report.contains("Hint: ") || report.contains("Fix: "), report);
    }

    /** @param node the workload and the name of the mistake */
    private String report(String node, Path parent) throws IOException {
        if (!reports.containsKey(node)) {
            List<String> row = rows("causes.txt", "more-causes.txt", "lazy.txt").stream()
                    .filter(each -> node.equals(each.get(0) + " " + each.get(1)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no table has the node " + node));
            String options = row.get(2).isEmpty() ? null : row.get(2);
            BenchRun run = SolverNodes.run(row.get(0), row.get(1), options, Files.createTempDirectory(parent, "test"));
            String report = node + ": " + run.console() + StoredSpacetime.costs(run.file("results.edn"));
            reports.put(node, report.replaceAll("\\s+", " "));
        }
        return reports.getOrDefault(node, "");
    }

    private static List<List<String>> rows(String... tables) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (String table : tables) {
            Files.readAllLines(SolverNodes.DIRECTORY.resolve(table))
                    .forEach(line -> rows.add(
                            Stream.of(line.split("\\|", -1)).map(String::strip).toList()));
        }
        return rows;
    }
}
