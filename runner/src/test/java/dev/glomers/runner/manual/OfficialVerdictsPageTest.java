package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.junit.jupiter.api.Test;

/** Generates the tables of the README and of the study from the CSV files that {@code measurements/official-verdicts} writes. */
final class OfficialVerdictsPageTest {
    private static final Path STUDY = Path.of("../results/studies/official-verdicts");
    private static final String PAGE = "../results/studies/official-verdicts.md";
    private static final List<String> ENGINES = List.of("maelstrom", "simulator");

    /** A node, or a solution to one challenge. */
    private record Row(Map<String, String> columns) {
        String get(String column) {
            return columns.getOrDefault(column, "");
        }

        /** One failure is enough, since a correct program passes each try. */
        boolean failsOnPlain() {
            return !get("plain-passes").equals(get("plain-tries"));
        }

        boolean differsOn(String engine) {
            return !get(engine).equals(failsOnPlain() ? "failed" : "passed");
        }

        boolean differs() {
            return ENGINES.stream().anyMatch(this::differsOn);
        }

        List<String> after(String... names) {
            String failures = get("plain-failures").isEmpty() ? "" : " (" + get("plain-failures") + ")";
            List<String> cells = new ArrayList<>(List.of(names));
            cells.add(get("plain-passes") + " of " + get("plain-tries") + failures);
            ENGINES.forEach(engine -> cells.add(differsOn(engine) ? "**" + get(engine) + "**" : get(engine)));
            return cells;
        }
    }

    private final List<Row> nodes = read("nodes.csv");
    private final List<Row> solutions = read("solutions.csv");

    OfficialVerdictsPageTest() throws IOException {}

    private static List<Row> read(String name) throws IOException {
        try (Reader text = Files.newBufferedReader(STUDY.resolve(name))) {
            return CSVFormat.DEFAULT.builder().setHeader().get().parse(text).stream()
                    .map(line -> new Row(line.toMap()))
                    .toList();
        }
    }

    private Stream<Row> all() {
        return Stream.concat(nodes.stream(), solutions.stream());
    }

    @Test
    void theReadmeCountsBothDirectionsOfError() throws IOException {
        List<String> header = List.of(
                "programs",
                "engine",
                "failures that Glomers passed",
                "passes that Glomers failed",
                "Glomers undecided");
        List<List<String>> rows = Stream.concat(summary("model-written nodes", nodes), summary("solutions", solutions))
                .toList();
        String sentence =
                "The solutions come from %s public repositories, of which %s got another verdict in some challenge."
                        .formatted(
                                countRepositories(solutions.stream()),
                                countRepositories(solutions.stream().filter(Row::differs)));
        GeneratedSection.check("../README.md", "verdicts", GeneratedSection.table(header, rows) + sentence);
    }

    private static long countRepositories(Stream<Row> rows) {
        return rows.map(row -> row.get("repository")).distinct().count();
    }

    private static Stream<List<String>> summary(String name, List<Row> rows) {
        return ENGINES.stream()
                .map(engine -> List.of(
                        rows.size() + " " + name,
                        engine.equals("maelstrom") ? "Maelstrom" : engine,
                        share(rows, Row::failsOnPlain, engine, "passed"),
                        share(rows, row -> !row.failsOnPlain(), engine, "failed"),
                        share(rows, row -> true, engine, "undecided")));
    }

    private static String share(List<Row> rows, Predicate<Row> among, String engine, String outcome) {
        List<Row> all = rows.stream().filter(among).toList();
        return all.stream().filter(row -> row.get(engine).equals(outcome)).count() + " of " + all.size();
    }

    @Test
    void theStudyListsEachProgram() throws IOException {
        GeneratedSection.check(
                PAGE,
                "nodes",
                table(
                        List.of("node", "workload", "mistake or oddity"),
                        nodes.stream()
                                .map(row -> row.after(
                                        "`" + row.get("node") + "`", row.get("workload"), row.get("description")))));
        GeneratedSection.check(
                PAGE,
                "solutions",
                table(
                        List.of("repository", "commit", "language", "challenge"),
                        solutions.stream()
                                .map(row -> row.after(
                                        row.get("repository"),
                                        row.get("commit"),
                                        row.get("language"),
                                        row.get("challenge")))));
    }

    private static String table(List<String> names, Stream<List<String>> rows) {
        List<String> verdicts = List.of("passes on the plain Maelstrom", "Maelstrom in virtual time", "simulator");
        return GeneratedSection.table(
                Stream.concat(names.stream(), verdicts.stream()).toList(), rows.toList());
    }

    @Test
    void theStudyExplainsEachDifference() throws IOException {
        StringBuilder list = new StringBuilder();
        for (Row row : all().filter(Row::differs).toList()) {
            String name = row.get("node").isEmpty()
                    ? row.get("repository") + ", " + row.get("challenge")
                    : "`" + row.get("node") + "`";
            assertFalse(row.get("cause").isBlank(), name + " needs a cause in its CSV file");
            list.append("- **")
                    .append(name)
                    .append(".** ")
                    .append(row.get("cause"))
                    .append('\n');
        }
        GeneratedSection.check(PAGE, "differences", list.toString());
    }

    @Test
    void allVerdictsAreOfOneCommitAndSeed() throws IOException {
        List<String> sources = all().map(row -> "Glomers " + row.get("glomers") + " and the seed " + row.get("seed"))
                .distinct()
                .toList();
        assertEquals(1, sources.size(), sources::toString);
        GeneratedSection.check(PAGE, "version", "The engines ran with " + sources.get(0) + ".");
    }

    @Test
    void eachTestHasTakenPlace() {
        for (Row row : all().toList()) {
            assertFalse(row.get("plain-tries").equals("0") || row.columns.containsValue("error"), row::toString);
        }
    }
}
