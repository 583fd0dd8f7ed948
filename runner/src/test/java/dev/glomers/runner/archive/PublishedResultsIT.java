package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The runs that results/README.md lists. After a change of the reports, {@code runner/bin/publish --reports} writes them again. */
final class PublishedResultsIT {
    private static final Path RESULTS = Path.of("../results");
    private static final String INDEX = "published.html";
    private static final Pattern LISTED = Pattern.compile("\\(([a-z0-9-]+/\\d{8}T\\d{6}Z(?:-\\d+)?)/report\\.md\\)");
    /** An address of another file in a page, without its fragment. */
    private static final Pattern LINK = Pattern.compile(" (?:href|src)=\"([^\"#:]+)[\"#]");

    @TempDir
    private Path folder = Path.of("");

    private static List<String> runs() throws IOException {
        return LISTED.matcher(Files.readString(RESULTS.resolve("README.md")))
                .results()
                .map(link -> link.group(1))
                .distinct()
                .toList();
    }

    /** The others need Maelstrom or real servers. */
    private static List<String> runsOfOurPrograms() throws IOException {
        return runs().stream()
                .filter(run ->
                        read(run).cells().stream().anyMatch(cell -> cell.argv().contains("--program")))
                .toList();
    }

    private static Run read(String name) {
        return Archive.read(RESULTS.resolve(name));
    }

    @ParameterizedTest
    @MethodSource("runs")
    @Tag("long")
    void eachFitsItsSchemasAndMeetsItsExpectations(String name) throws IOException {
        Run run = read(name);

        assertEquals(List.of(), Schemas.complaints(run.directory()));
        assertFalse(run.cells().isEmpty());
        for (CellRecord cell : run.cells()) {
            assertEquals(Grade.MET, cell.grade(), () -> name + " " + cell.id() + ": " + cell.explanation());
            assertTrue(Archive.detail(run.directory(), cell.id()).isPresent(), cell::id);
        }
        assertEquals("false", run.manifest().provenance().get("git-dirty"), "made by what was committed");
    }

    @ParameterizedTest
    @MethodSource("runs")
    @Tag("long")
    void itsReportsAreMadeAgainToTheSameBytes(String name) throws IOException {
        Path published = RESULTS.resolve(name);
        Path copy = folder.resolve(name);
        CellDirectory.copyReadable(published, copy);

        Reports.write(Archive.read(copy));

        assertEquals(names(copy), names(published));
        for (String file : names(copy)) {
            assertTrue(
                    Files.readString(copy.resolve(file))
                            .replace("../" + ArchiveReport.FILE + '"', "../" + INDEX + '"')
                            .equals(Files.readString(published.resolve(file))),
                    () -> name + "/" + file + " is outdated; run runner/bin/publish --reports");
        }
    }

    @Test
    void commandsListAndCompareThem() throws IOException {
        List<String> matrices =
                runs().stream().filter(run -> run.startsWith("matrix/")).toList();

        Printed list = Printed.by("list", "--results", RESULTS.toString());
        Printed comparison = Printed.by("compare", matrices.get(0), matrices.get(1), "--results", RESULTS.toString());

        for (String run : matrices) {
            assertTrue(list.out().contains(run.substring("matrix/".length())), list::toString);
        }
        assertEquals(0, comparison.exitCode(), comparison::toString);
    }

    @Test
    void theirIndexLeadsToThePageOfEachCellWithoutADeadLink() throws IOException, InterruptedException {
        Set<String> committed = committedFiles();
        Set<String> reached = new TreeSet<>(Set.of(INDEX));
        Deque<String> pages = new ArrayDeque<>(reached);
        while (!pages.isEmpty()) {
            String page = pages.remove();
            Matcher link = LINK.matcher(Files.readString(RESULTS.resolve(page)));
            while (link.find()) {
                String path = URI.create(link.group(1)).getPath();
                String target = Path.of(page).resolveSibling(path).normalize().toString();
                assertTrue(committed.contains(target), () -> page + " links to " + target + ", which is not in git");
                if (reached.add(target) && target.endsWith(".html")) {
                    pages.add(target);
                }
            }
        }

        for (String run : runs()) {
            for (CellRecord cell : read(run).cells()) {
                assertTrue(reached.contains(run + "/cells/" + cell.id() + "/cell.html"), cell::id);
            }
        }
    }

    /**
     * If this fails, a change has given seeds other histories: publish the runs again, as results/README.md describes.
     */
    @ParameterizedTest
    @MethodSource("runsOfOurPrograms")
    void aCellOfOurProgramsOnTheBenchReproducesFromItsSeed(String name) throws IOException {
        CellRecord smallest = read(name).cells().stream()
                .filter(cell -> cell.argv().contains("--program"))
                .filter(cell -> cell.metrics().getOrDefault("server-messages", 0.0) > 0)
                .min(Comparator.comparing(cell -> cell.metrics().getOrDefault("messages", 0.0)))
                .orElseThrow();

        Bench.run(
                new ArrayList<>(smallest.argv()),
                folder,
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

        Object results = Edn.read(folder.resolve("store/latest/results.edn"));
        Map<String, Double> published = smallest.metrics();
        assertEquals(published.get("server-messages"), number(results, "net", "servers", "msg-count"));
        assertEquals(published.get("ok-count"), number(results, "stats", "ok-count"));
    }

    private static double number(@Nullable Object results, Object... path) {
        return ((Number) Objects.requireNonNull(Edn.at(results, path))).doubleValue();
    }

    /** The files of a folder, without those of folders in it. */
    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private static Set<String> committedFiles() throws IOException, InterruptedException {
        Process git = new ProcessBuilder("git", "-C", RESULTS.toString(), "ls-files", "-z")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(git.waitFor() == 0, "this is no checkout");
        return new TreeSet<>(List.of(output.split("\0")));
    }

    @Test
    void whatGitHasIsWhatIsListed() throws IOException, InterruptedException {
        String manifest = "/" + Archive.MANIFEST;
        List<String> committed = committedFiles().stream()
                .filter(name -> name.endsWith(manifest))
                .map(name -> name.substring(0, name.length() - manifest.length()))
                .toList();

        assertEquals(new TreeSet<>(runs()), new TreeSet<>(committed));
    }
}
