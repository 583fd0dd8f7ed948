package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code list}, {@code show}, {@code rm}, {@code prune} and {@code export}, as they are typed. */
@Tag("short")
final class ArchiveCommandsIT {
    @TempDir
    private Path folder;

    /** What a command line came to. */
    private record Said(int exitCode, String out, String err) {}

    private Archive archive() {
        return Archive.open(folder.resolve("results"));
    }

    private Path run(String experiment, SampleCells... cells) {
        return SampleRuns.write(archive(), experiment, "Does it hold?", List.of(cells), cells.length);
    }

    private Said glomers(String... arguments) {
        return glomersTold("", arguments);
    }

    private Said glomersTold(String answer, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] all = Arrays.copyOf(arguments, arguments.length + 1);
        all[arguments.length] = "--results=" + archive().folder();
        InputStream before = System.in;
        try {
            System.setIn(new ByteArrayInputStream(answer.getBytes(StandardCharsets.UTF_8)));
            int exitCode = Main.run(List.of(all), new PrintWriter(out, true), new PrintWriter(err, true));
            return new Said(exitCode, out.toString(), err.toString());
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void theListDoesNotCallSeveralProgramsACommit() {
        Map<String, String> facts =
                Map.of(RunManifest.FOLDER, "/project", "node first-sha256", "ab", "node second-sha256", "cd");
        RunManifest run =
                SampleRuns.manifest("two", "?", List.of(SampleCells.cell("a").planned()));
        RunWriter writer = archive().startRun(run);
        writer.addProvenance(new TreeMap<>(facts));
        writer.release();

        List<String> lines = glomers("list").out().lines().toList();

        assertTrue(lines.get(3).startsWith("2 programs", lines.get(2).indexOf("version")), lines::toString);
    }

    @Test
    void aRunGetsALabelAndANoteAfterwardsAndLosesThemAgain() throws IOException {
        Path run = run("trial", SampleCells.cell("a"));
        Path newer = run("trial", SampleCells.cell("b"));
        String manifest = Files.readString(run.resolve("run.json"));
        String note = "=1+1 <b>350 ms</b>\n'it' \u001b[31mholds";
        String words = "select label, note from runs where label is not null or note is not null";
        String none = glomers("query", words, "--format=json").out();

        assertEquals(0, glomers("report", run.toString(), "--label=first").exitCode());
        assertEquals(0, glomers("report", "first", "--note=" + note).exitCode());
        assertEquals(0, glomers("report", "first", "--label=chosen").exitCode());
        assertEquals(0, glomers("report", "chosen").exitCode());

        assertEquals(ExitCode.BAD_INPUT.code(), glomers("show", "first").exitCode());
        String shown = glomers("show", "chosen").out();
        assertTrue(shown.contains("=1+1 <b>350 ms</b> 'it'") && !shown.contains("\u001b"), shown);
        assertFalse(Files.readString(run.resolve("report.html")).contains("<b>350"));
        JsonNode row = new JsonMapper()
                .readTree(glomers("query", words, "--format=json").out());
        assertEquals(
                List.of("chosen", note),
                row.get(0).valueStream().map(JsonNode::asString).toList());
        JsonNode json = new JsonMapper()
                .readTree(glomers("show", "chosen", "--format=json").out());
        assertEquals(note, json.get("note").asString());
        String csv = glomers("query", "--format=csv").out();
        assertTrue(csv.contains(",chosen,") && csv.contains("'=1+1 <b>350 ms</b>"), csv);

        assertEquals("", glomers("report", newer.toString(), "--label=chosen").err());
        assertTrue(glomers("report", run.toString(), "--label=chosen").err().contains("stands for " + newer));

        glomers("report", newer.toString(), "--label=");
        glomers("report", "chosen", "--label=", "--note", "");
        assertEquals(manifest, Files.readString(run.resolve("run.json")));
        assertEquals(none, glomers("query", words, "--format=json").out());
    }

    @Test
    void aRunThatIsBeingWrittenGetsNoNoteWhichItsWriterWouldUndo() {
        RunWriter writer = archive().startRun(SampleRuns.manifest("trial", "?", List.of()));
        Said said = glomers("report", "trial", "--note=early");
        writer.release();

        assertTrue(said.exitCode() != 0 && said.err().contains("is being written"), said::toString);
        assertFalse(Archive.manifest(writer.directory()).provenance().containsKey("note"));
    }

    @Test
    void programsAreGivenTheSameAsJson() {
        Path run = run("trial", SampleCells.cell("a"), SampleCells.cell("b"));
        JsonNode listed =
                new JsonMapper().readTree(glomers("list", "--format", "json").out());
        assertEquals(1, listed.size());
        assertEquals(run.toString(), listed.get(0).get("folder").asString());
        assertEquals("ended", listed.get(0).get("state").asString());
        assertEquals(2, listed.get(0).get("planned").asInt());

        JsonNode shown = new JsonMapper()
                .readTree(glomers("show", "trial", "--format", "json").out());
        assertEquals("Does it hold?", shown.get("question").asString());
        assertEquals(
                List.of("a", "b"),
                shown.get("cells")
                        .valueStream()
                        .map(cell -> cell.get("id").asString())
                        .toList());
    }

    @Test
    void listShowsWhatEachRunCameTo() {
        Path older = run("trial", SampleCells.cell("a").expectValid());
        Path newer = SampleRuns.gossipGlomers(archive());

        List<String> lines = glomers("list").out().lines().toList();

        assertEquals(9, lines.size(), lines::toString);
        assertEquals("Do our node programs pass the fly.io challenges within their limits?", lines.get(0));
        assertTrue(lines.get(3).matches("  .*" + newer.getFileName() + " +6/7  simulator 1.0.0  896a71c  1 not run"));
        assertEquals("Does it hold?", lines.get(5));
        assertTrue(lines.get(6).startsWith("✓ "), lines::toString);
        assertTrue(lines.get(8).matches("  .*" + older.getFileName() + " +1/1  simulator 1.0.0  896a71c"));
    }

    @Test
    void listNamesOnlyTheRepairOfARunThatFixedATest() {
        Supplier<SampleCells> test = () -> SampleCells.cell("3c").seeded(1).expectValid();
        run("trial", test.get().with(Metric.MSGS_PER_OP, 2).ended(CellStatus.INVALID, 1, "lost"));
        run("trial", test.get().with(Metric.MSGS_PER_OP, 20));

        List<String> lines = glomers("list").out().lines().toList();

        assertEquals("    better: 3c passes since here", lines.get(4));
        assertFalse(String.join("\n", lines).contains("maybe"), lines::toString);
    }

    @Test
    void oneRunInTroubleDoesNotHideTheOthers() throws IOException {
        Path broken = run("trial", SampleCells.cell("a"));
        run("whole", SampleCells.cell("a"));
        Files.writeString(broken.resolve("run.json"), "{");

        for (Said said : List.of(glomers("list"), glomers("query", "--format=csv"))) {
            assertEquals(ExitCode.MET.code(), said.exitCode());
            assertEquals(
                    1, said.out().lines().filter(line -> line.contains("whole")).count(), said.out());
            assertFalse(said.out().contains("trial"), said.out());
            assertTrue(said.err().startsWith("skipped: " + broken.resolve("run.json") + ": is truncated"), said.err());
        }
    }

    @Test
    void reportTakesTheNameOfAnExperiment() {
        Path run = SampleRuns.broadcast(archive());

        Said said = glomers("report", "broadcast");

        assertTrue(said.out().contains("Report: " + run.resolve("report.html")), said::toString);
    }

    @Test
    void showTellsTheQuestionTheSourceOfTheFiguresAndTheCells() {
        Path run = SampleRuns.broadcast(archive());

        for (String name : List.of("broadcast/" + run.getFileName(), run.toString(), "broadcast")) {
            Said said = glomers("show", name);
            assertEquals(ExitCode.MET.code(), said.exitCode(), said.err());
            for (String part : List.of(
                    "Which broadcast strategy",
                    "  git-commit       896a71c0ffee",
                    "  harness          simulator 1.0.0",
                    "✗ timed-out",
                    "Report: not there; glomers report " + run + " makes it")) {
                assertTrue(said.out().contains(part), said.out());
            }
            assertFalse(said.out().contains("\u001b"), "what a node wrote steers the terminal");
        }
    }

    @Test
    void aRunThatIsNotThereIsBadInputThatNamesSomeThatAre() {
        Path run = run("trial", SampleCells.cell("a"));

        for (String command : List.of("show", "report")) {
            Said said = glomers(command, "no/such");
            assertEquals(ExitCode.BAD_INPUT.code(), said.exitCode());
            assertEquals(
                    "no/such: found no such run in %s%n    expected one like trial/%s; glomers list shows all%n"
                            .formatted(archive().folder(), run.getFileName()),
                    said.err());
        }
    }

    @Test
    void trimTakesTheStoresAndNothingElse() throws IOException {
        Path run = run("trial", SampleCells.cell("a").expectValid());
        Path cell = run.resolve("cells/a");
        Path history = Files.createDirectories(cell.resolve("store/node-logs")).resolveSibling("history.edn");
        Files.writeString(history, "{:index 0}");
        Files.writeString(cell.resolve("results.edn"), "{:valid? true}");
        String record = Files.readString(cell.resolve("cell.json"));

        assertTrue(glomersTold("no\n", "clean", "--stores", run.toString())
                .out()
                .endsWith("Nothing was removed.%n".formatted()));
        assertTrue(Files.exists(history));
        Said said = glomersTold("yes\n", "clean", "--stores", run.toString());

        assertEquals(ExitCode.MET.code(), said.exitCode(), said.err());
        assertTrue(said.out().contains("Remove the stores of 1 run, 10 B permanently?"), said.out());
        assertFalse(Files.exists(cell.resolve("store")));
        assertEquals(record, Files.readString(cell.resolve("cell.json")));
        assertTrue(Files.exists(cell.resolve("results.edn")));
        assertTrue(Files.exists(cell.resolve("detail.json")), "read from the store before it went");
        assertTrue(Files.exists(run.resolve("report.html")));
    }

    @Test
    void storesArePackedAndUnpackedAndTheReportTellsHow() throws IOException {
        Path run = run("trial", SampleCells.cell("a").expectValid(), SampleCells.cell("b"));
        Path history = Files.createDirectories(run.resolve("cells/a/store")).resolve("history.txt");
        String ops = "0\t:invoke\t:read\tnil\n".repeat(5_000);
        Files.writeString(history, ops);

        Said packed = glomers("clean", "--pack", run.toString());

        assertEquals(ExitCode.MET.code(), packed.exitCode(), packed.err());
        assertTrue(packed.out().startsWith("2 stores are packed: the stores of this run take "), packed.out());
        assertFalse(Files.exists(history));
        String page = Files.readString(run.resolve("cells/a/cell.html"));
        assertTrue(page.contains("href=\"store/history.txt.gz\""), page);
        String name = "trial/" + run.getFileName();
        assertTrue(page.contains("./glomers clean --unpack " + name + " a"), page);

        Said unpacked = glomers("clean", "--unpack", name, "a");
        assertTrue(unpacked.out().startsWith("1 store is unpacked: "), unpacked.out());
        assertEquals(ops, Files.readString(history));
        assertTrue(Files.readString(run.resolve("cells/a/cell.html")).contains("href=\"store/history.txt\""));

        Said unknown = glomers("clean", "--unpack", run.toString(), "c");
        assertEquals(ExitCode.BAD_INPUT.code(), unknown.exitCode());
        assertTrue(unknown.err().startsWith("c: found no such test in "), unknown.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "n\n", "no\n", "yikes\n"})
    void rmLeavesAllThatWasNotAgreedTo(String answer) {
        Path run = run("trial", SampleCells.cell("a"));

        Said said = glomersTold(answer, "clean", "--remove", run.toString());

        assertEquals(ExitCode.MET.code(), said.exitCode());
        assertTrue(said.out().contains("Remove 1 run, "), said.out());
        assertTrue(said.out().endsWith("Nothing was removed.%n".formatted()), said.out());
        assertEquals(List.of(run), archive().runs());
    }

    @Test
    void rmWhereNobodyCanAnswerIsBadInput() {
        Path run = run("trial", SampleCells.cell("a"));

        Said said = glomersTold("", "clean", "--remove", run.toString());

        assertEquals(ExitCode.BAD_INPUT.code(), said.exitCode());
        assertTrue(said.err().contains("--yes"), said.err());
        assertEquals(List.of(run), archive().runs());
    }

    @Test
    void rmTakesTheRunsNamedAndNoOther() {
        Path first = run("trial", SampleCells.cell("a"));
        Path second = run("trial", SampleCells.cell("a"));
        Path third = run("other", SampleCells.cell("a"));

        assertEquals(
                ExitCode.MET.code(),
                glomersTold("y\n", "clean", "--remove", first.toString(), first.toString())
                        .exitCode());
        assertEquals(List.of(third, second), archive().runs().stream().sorted().toList());
        assertEquals(
                ExitCode.MET.code(),
                glomers("clean", "--remove", "--yes", second.toString(), third.toString())
                        .exitCode());
        assertEquals(List.of(), archive().runs());
        assertFalse(Files.exists(archive().folder().resolve("trial")), "its experiment's folder is empty and stays");
    }

    @Test
    void rmTakesNothingIfOneIsBeingWrittenOrIsNotThere() {
        Path ended = run("trial", SampleCells.cell("a"));
        RunWriter writer = archive().startRun(SampleRuns.manifest("trial", "?", List.of()));

        Said held = glomers(
                "clean",
                "--remove",
                "--yes",
                ended.toString(),
                writer.directory().toString());
        Said missing = glomers("clean", "--remove", "--yes", ended.toString(), "no/such");

        assertEquals(ExitCode.BAD_INPUT.code(), held.exitCode());
        assertTrue(held.err().contains("found a run that process "), held.err());
        assertTrue(held.err().contains("; nothing was removed"), held.err());
        assertEquals(ExitCode.BAD_INPUT.code(), missing.exitCode());
        assertEquals(2, archive().runs().size());
        writer.finish(SampleCells.START);
    }

    @Test
    void pruneKeepsTheNewestOfEachExperimentAndWhatIsBeingWritten() {
        Path oldest = run("trial", SampleCells.cell("a"));
        Path older = run("trial", SampleCells.cell("a"));
        Path newer = run("trial", SampleCells.cell("a"));
        Path single = run("other", SampleCells.cell("a"));
        RunWriter writer = archive().startRun(SampleRuns.manifest("trial", "?", List.of()));

        Said asked = glomersTold("n\n", "clean", "--keep", "1");
        assertTrue(asked.out().contains("Remove 2 runs, "), asked.out());
        assertEquals(5, archive().runs().size());

        assertEquals(
                ExitCode.MET.code(),
                glomers("clean", "--keep", "2", "other", "--yes").exitCode());
        assertEquals(5, archive().runs().size());

        Said dryRun = glomers("clean", "--keep", "1", "--yes", "--dry-run");
        assertTrue(dryRun.out().contains("Would remove 2 runs, "), dryRun.out());
        assertEquals(5, archive().runs().size());

        Said removed = glomers("clean", "--keep", "1", "--yes");
        assertTrue(removed.out().contains(oldest.toString()) && removed.out().contains(older.toString()));
        assertEquals(
                List.of(newer, writer.directory(), single).stream().sorted().toList(),
                archive().runs().stream().sorted().toList());
        writer.finish(SampleCells.START);
    }

    @Test
    void pruneKeepsBaselines() {
        Path baseline = run("trial", SampleCells.cell("a"));
        Path older = run("trial", SampleCells.cell("a"));
        Path newer = run("trial", SampleCells.cell("a"));
        assertEquals(
                ExitCode.MET.code(),
                glomers("baseline", "set", baseline.toString()).exitCode());

        Said removed = glomers("clean", "--keep", "1", "--yes");
        assertTrue(removed.out().contains(older.toString()), removed::toString);
        assertEquals(
                List.of(baseline, newer).stream().sorted().toList(),
                archive().runs().stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "x", "1.5"})
    void aCountThatIsNoneIsBadInput(String keep) {
        run("trial", SampleCells.cell("a"));
        assertEquals(
                ExitCode.BAD_INPUT.code(),
                glomers("clean", "--keep=" + keep, "--yes").exitCode());
        assertEquals(
                ExitCode.BAD_INPUT.code(),
                glomers("clean", "--keep=1", "--yes", "no-such").exitCode());
        assertEquals(1, archive().runs().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "tr-TR", "de-DE", "ar-EG"})
    void exportedCsvHasARowForEachPlannedCellAndAColumnForWhateverAnyHas(String locale) throws IOException {
        run("trial", SampleCells.cell("a").with(Map.of("mood", "=1+1")).with(Metric.MSGS_PER_OP, 0.25));
        run("other", SampleCells.cell("b").with(Map.of("rate", "100")));
        SampleRuns.gossipGlomers(archive());
        Path file = folder.resolve("all.csv");
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag(locale));
            Said said = glomers("query", "--format", "csv", "--output", file.toString());
            assertEquals("Wrote 10 tests to " + file + System.lineSeparator(), said.out());
        } finally {
            Locale.setDefault(before);
        }

        List<CSVRecord> rows = CSVFormat.RFC4180
                .builder()
                .setHeader()
                .setSkipHeaderRecord(true)
                .get()
                .parse(Files.newBufferedReader(file))
                .getRecords();

        assertEquals(10, rows.size());
        CSVRecord trial = rows.stream()
                .filter(row -> row.get("experiment").equals("trial"))
                .findFirst()
                .orElseThrow();
        assertEquals("'=1+1", trial.get("mood"));
        assertEquals("0.25", trial.get("msgs-per-op"));
        assertEquals("", trial.get("rate"));
        assertEquals("Does it hold?", trial.get("question"));
        assertEquals(
                "not-run",
                rows.stream()
                        .filter(row -> row.get("cell").equals("4-not-run"))
                        .findFirst()
                        .orElseThrow()
                        .get("status"));
    }

    @Test
    void exportedJsonIsWholeWhateverANodeWrote() {
        SampleRuns.broadcast(archive());
        run("trial", SampleCells.cell("a").with(Map.of("mood", SampleRuns.HOSTILE)));

        JsonNode cells =
                new JsonMapper().readTree(glomers("query", "--format=json").out());

        assertEquals(33, cells.size());
        JsonNode hostile = cells.valueStream()
                .filter(cell -> cell.get("experiment").asString().equals("trial"))
                .findFirst()
                .orElseThrow();
        assertEquals(SampleRuns.HOSTILE, hostile.get("parameters").get("mood").asString());
        assertEquals("valid", hostile.get("status").asString());
        assertEquals(
                "896a71c0ffee0ddba11decade5eed5c0ded1eaf1",
                hostile.get("gitCommit").asString());
    }

    @Test
    void anEmptyArchiveExportsAsATableWithoutRows() {
        assertEquals(1, glomers("query", "--format=csv").out().lines().count());
        assertEquals(
                0,
                new JsonMapper()
                        .readTree(glomers("query", "--format=json").out())
                        .size());
    }

    @Test
    void aFileThatCantBeWrittenIsBadInput() {
        Said said = glomers(
                "query",
                "--format=csv",
                "--output",
                folder.resolve("no/such/file").toString());
        assertEquals(ExitCode.BAD_INPUT.code(), said.exitCode());
        assertTrue(said.err().startsWith("--output " + folder.resolve("no/such/file") + ": found "), said.err());
    }
}
