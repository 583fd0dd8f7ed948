package dev.glomers.runner.archive;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.engine.store.StoreReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The runs that results/README.md lists. Their reports may come from earlier templates, but their data must agree. */
final class PublishedResultsIT {
    private static final Path RESULTS = Path.of("../results");
    private static final String INDEX = "published.html";
    private static final Pattern LISTED = Pattern.compile("\\(([a-z0-9-]+/\\d{8}T\\d{6}Z(?:-\\d+)?)/report\\.md\\)");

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

    private static List<String> runsOnMaelstrom() throws IOException {
        return runs().stream()
                .filter(run -> !RunClock.isOfBench(Archive.manifest(RESULTS.resolve(run))))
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

        Path copy = folder.resolve(name);
        CellDirectory.copyReadable(run.directory(), copy);
        run.cells().forEach(cell -> PackedCells.extract(Archive.cellFolder(copy, cell.id())));
        assertEquals(List.of(), Schemas.complaints(copy));
        assertFalse(run.cells().isEmpty());
        for (CellRecord cell : run.cells()) {
            assertEquals(Grade.MET, cell.grade(), () -> name + " " + cell.id() + ": " + cell.explanation());
            assertTrue(Archive.detail(run.directory(), cell.id()).isPresent(), cell::id);
        }
        assertEquals("false", run.manifest().provenance().get("git-dirty"), "made by what was committed");
    }

    @ParameterizedTest
    @MethodSource("runs")
    void itsTableHasTheFiguresOfItsCells(String name) throws IOException {
        // Without the cells beside it, only the table can be the source.
        for (String file : List.of(Archive.MANIFEST, Archive.TABLE)) {
            Files.copy(RESULTS.resolve(name).resolve(file), folder.resolve(file));
        }
        RunTable table = RunTable.read(folder);
        List<CellRecord> cells = read(name).cells();

        assertEquals(cells.stream().map(CellRecord::id).toList(), table.column("cell"));
        for (int i = 0; i < cells.size(); i++) {
            String[] row = table.rows().get(i);
            assertEquals(cells.get(i).status().label(), row[table.index("status")]);
            cells.get(i)
                    .metrics()
                    .forEach((metric, value) -> assertEquals(value, RunTable.figure(row[table.index(metric)]), metric));
        }
    }

    @ParameterizedTest
    @MethodSource("runsOnMaelstrom")
    @Tag("short")
    void jepsensOwnResultsParseToThePublishedFigures(String name) throws IOException {
        Run run = read(name);
        for (CellRecord cell : run.cells()) {
            Path packed = Archive.cellFolder(run.directory(), cell.id()).resolve("results.edn");
            Path file = Files.writeString(folder.resolve("results.edn"), PackedCells.read(packed));

            CellResult parsed = new StoreReader(Optional.of(folder), folder.resolve("console.txt")).left();

            assertNull(Edn.at(Edn.read(file), "bench"), "only the simulator writes this key");
            assertEquals(cell.status(), parsed.status(), cell::id);
            assertTrue(parsed.metrics().keySet().containsAll(List.of("ok-count", "msgs-per-op")), cell::id);
            parsed.metrics()
                    .forEach((metric, value) ->
                            assertEquals(cell.metrics().get(metric), value, cell.id() + " " + metric));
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
    void theirIndexLeadsToEachReport() throws IOException {
        Set<Path> linked = PageLinks.of(RESULTS.resolve(INDEX));
        for (String run : runs()) {
            assertTrue(linked.contains(RESULTS.resolve(run).resolve("report.html")), run);
        }
    }

    @Test
    void theirIndexSaysThatTheRunsOfTheUserAreElsewhere() throws IOException {
        String page = Files.readString(RESULTS.resolve(INDEX));

        assertTrue(page.contains("<h1>" + runs().size() + " published runs</h1>"));
        assertTrue(page.contains("Your own are in results/index.html."));
        assertFalse(page.contains("all runs<"));
    }

    @Test
    void theirIndexBeginsWithTheMatrixAndItsAnswer() throws IOException {
        List<String> parts =
                List.of(Files.readString(RESULTS.resolve(INDEX)).split("<section class=\"experiment\"", -1));

        assertTrue(parts.get(1).startsWith(" id=\"of-matrix\""), parts.get(1));
        assertTrue(parts.get(1).contains("class=\"highlight\""), parts.get(1));
    }

    @Test
    void noPageOrPictureHasADeadLinkInAFreshClone() throws IOException, InterruptedException {
        List<Path> committed = committedFiles().stream().map(RESULTS::resolve).toList();
        for (Path page : committed) {
            for (Path target : PageLinks.of(page)) {
                // This clone may have further files in results, which a command has rendered.
                boolean isThere = target.startsWith(RESULTS)
                        ? committed.stream().anyMatch(file -> file.startsWith(target))
                        : Files.exists(target);
                assertTrue(isThere, () -> page + " links to " + target + ", which is not in git");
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
                smallest.argv(),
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

    private static Set<String> committedFiles() throws IOException, InterruptedException {
        needs(Need.CLONE);
        Process git = new ProcessBuilder("git", "-C", RESULTS.toString(), "ls-files", "-z")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, git.waitFor());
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
        assertFalse(committedFiles().stream().anyMatch(name -> name.contains("/cells/")), "cells are packed");
    }
}
