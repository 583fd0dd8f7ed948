package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.archive.ImportSummary;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores as Maelstrom leaves them, whole and broken, taken into an archive. */
final class ImportCommandIT {
    private static final String FIRST = "20240126T112202.775+0530";
    private static final String SECOND = "20240126T122202.775+0530";

    @TempDir
    private Path folder = Path.of("");

    private Path project = Path.of("");

    @BeforeEach
    void makeProject() throws IOException {
        project = Files.createDirectories(folder.resolve("glomers-in-go"));
    }

    private static Path store(Path project, String time, String answer, String valid) throws IOException {
        Path store = Files.createDirectories(project.resolve("store/echo").resolve(time));
        Files.writeString(store.resolve("jepsen.log"), """
            2024-01-26 11:22:02,900{GMT}\tINFO\t[jepsen test runner] jepsen.core: Test version 1161ba6bd09f864e (plus uncommitted changes)
            2024-01-26 11:22:03,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:
            {:args ["--fast"]
             :nodes ["n0"]
             :availability nil
             :concurrency 1
             :rate 10.0
             :argv ("test" "-w" "echo" "--bin" "/home/a/bin/echo" "--nemesis" "partition")
             :latency {:mean 0, :dist :constant}
             :bin "/home/a/bin/echo"
             :generator
             #object[jepsen.util.Forgettable "0x1" (jepsen.generator.TimeLimit {:limit 1})]
             :time-limit 5
             :workload :echo
             :consistency-models [:strict-serializable]
             :topology :grid}

            2024-01-26 11:22:09,500{GMT}\tINFO\t[jepsen test runner] jepsen.core: Run complete, writing
            """);
        Files.writeString(store.resolve("history.edn"), """
            {:type :invoke, :f :echo, :value "a", :process 0, :time 1, :index 0}
            {:type :ok, :f :echo, :value {:echo "%s"}, :process 0, :time 2, :index 1}
            """.formatted(answer));
        Files.writeString(
                store.resolve("results.edn"),
                "{:stats {:valid? true, :count 1, :ok-count 1}, :workload {:valid? %1$s}, :valid? %1$s}"
                        .formatted(valid));
        return store;
    }

    private Printed take(Object... arguments) {
        List<String> line = new ArrayList<>(List.of("import", "--results=" + folder.resolve("archive")));
        Stream.of(arguments).map(Object::toString).forEach(line::add);
        return Printed.by(line);
    }

    private List<Run> runs() {
        return Archive.open(folder.resolve("archive")).runs().stream()
                .map(Archive::read)
                .toList();
    }

    private Run onlyRun() {
        assertEquals(1, runs().size());
        return runs().get(0);
    }

    private static Map<String, String> contents(Path folder) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(folder.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }

    @Test
    void testsWithDifferentNamesKeepThemAndAreNoRepeats() throws IOException {
        for (String name : List.of("plum quorum-reads", "quince local-reads")) {
            Path store = Files.createDirectories(
                    project.resolve("store").resolve(name).resolve(FIRST));
            Files.writeString(store.resolve("results.edn"), "{:valid? " + name.startsWith("plum") + "}");
        }
        Path results = folder.resolve("named");

        Printed printed =
                Printed.by(List.of("import", project.toString(), "--experiment=earlier", "--results=" + results));

        assertTrue(printed.out().matches("(?s).*quince local-reads +1 +· +1 .*"), printed::toString);
        Run run = Archive.read(Archive.open(results).runs().get(0));
        assertEquals(
                List.of("plum quorum-reads", "quince local-reads"),
                CellGroup.of(run.cells()).stream().map(CellGroup::name).toList());
    }

    @Test
    @Tag("short")
    void aTreeOfStoresBecomesARunWithACellForEachTest() throws IOException {
        store(project, SECOND, "x", "false");
        Path first = store(project, FIRST, "a", "true");
        Files.createSymbolicLink(project.resolve("store/latest"), first);
        Files.createSymbolicLink(project.resolve("store/echo/latest"), first);
        Map<String, String> before = contents(project);

        Printed printed = take(project.resolve("store"));

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        assertTrue(
                printed.out().contains("Of 2 verdicts, 0 differ from the verdict of Glomers' checkers."),
                printed.out());
        assertEquals(before, contents(project));
        Run run = onlyRun();
        assertEquals("glomers-in-go", run.manifest().experiment());
        assertEquals("imported", run.manifest().engine());
        assertEquals("maelstrom 0.2.4", run.manifest().harness());
        assertEquals("1161ba6", run.manifest().provenance().get("git-commit"));
        assertEquals(
                project.toRealPath().toString(), run.manifest().provenance().get("imported-from"));
        assertEquals(
                List.of(CellStatus.VALID, CellStatus.INVALID),
                run.cells().stream().map(CellRecord::status).toList());
        CellRecord cell = run.cells().get(0);
        assertEquals("repeat=" + FIRST, cell.id());
        assertEquals(Instant.parse("2024-01-26T05:52:02.775Z"), cell.start());
        assertEquals(6_600, cell.duration().toMillis());
        assertEquals(
                Map.of(
                        "args", "--fast",
                        "command", "echo",
                        "latency", "0",
                        "nemesis", "partition",
                        "node-count", "1",
                        "rate", "10",
                        "repeat", FIRST,
                        "time-limit", "5",
                        "workload", "echo"),
                cell.parameters());
        assertTrue(Files.isRegularFile(run.directory().resolve("report.html")));
    }

    @Test
    void aPassThatOurCheckersDisputeIsUndecided() throws IOException {
        store(project, FIRST, "x", "true");

        Printed printed = take(project);

        assertTrue(
                printed.out().contains("Of 1 verdict, 1 differs from the verdict of Glomers' checkers."),
                printed.out());
        CellRecord cell = onlyRun().cells().get(0);
        assertEquals(CellStatus.UNKNOWN, cell.status());
        assertEquals(CellStatus.VALID, cell.maelstromVerdict());
        assertTrue(cell.warnings().get(0).text().startsWith("Glomers' checkers reach a different verdict (version "));
        assertTrue(
                cell.warnings().get(0).text().contains("): invalid. 1 response was not the echo"),
                cell.warnings()::toString);
    }

    @Test
    void verdictsThatWereNotComparedAreCountedWithTheReason() throws IOException {
        Files.delete(store(project, FIRST, "a", "true").resolve("history.edn"));
        Printed none = take(project);
        assertTrue(
                none.out()
                        .contains("No verdict was compared with that of Glomers' checkers. Not compared: 1"
                                + " test. No verdict from Glomers' checkers: there is no history."),
                none.out());
        store(project, SECOND, "a", "true");
        Files.delete(store(project, "20240126T132202.775Z", "a", "true").resolve("jepsen.log"));
        Printed some = take(project);
        assertTrue(
                some.out()
                        .contains("Of 1 compared verdict, 0 differ from the verdict of Glomers' checkers."
                                + " Not compared: 1 test. No verdict from Glomers' checkers: no jepsen.log or"
                                + " test.jepsen says what the workload was."),
                some.out());
    }

    @Test
    void whatIsCutOrEmptyIsToldAndHidesNothingElse() throws IOException {
        store(project, FIRST, "a", "true");
        Files.writeString(store(project, "20240126T132202.775Z", "a", "true").resolve("results.edn"), "{:stats {:val");
        Files.delete(store(project, "20240126T142202.775Z", "a", "true").resolve("results.edn"));
        Path crashed = store(project, "20240126T152202.775Z", "a", "true");
        Files.delete(crashed.resolve("results.edn"));
        Files.delete(crashed.resolve("history.edn"));
        Files.writeString(crashed.resolve("jepsen.log"), """
            2024-01-26 15:22:02,900{GMT}\tWARN\t[main] jepsen.core: Test crashed!
            clojure.lang.ExceptionInfo: Node n0 crashed with exit status 1.
            """);
        Files.createDirectories(project.resolve("store/echo/20240126T162202.775Z/node-logs"));

        Printed printed = take(project);

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("20240126T162202.775Z: is empty: no results.edn"), printed.out());
        List<CellRecord> cells = onlyRun().cells();
        assertEquals(
                List.of(CellStatus.VALID, CellStatus.UNREADABLE, CellStatus.UNREADABLE, CellStatus.CRASHED),
                cells.stream().map(CellRecord::status).toList());
        assertTrue(
                cells.get(1).explanation().startsWith("results.edn can't be read"),
                cells.get(1).explanation());
        assertTrue(
                cells.get(2).explanation().startsWith("There is no results.edn"),
                cells.get(2).explanation());
        assertTrue(
                cells.get(2).explanation().contains("from Glomers' checkers"),
                cells.get(2).explanation());
        assertTrue(
                cells.get(3).explanation().startsWith("Node n0 crashed with exit status 1."),
                cells.get(3).explanation());
    }

    @Test
    void aStoreThatLinksElsewhereIsLeftOut() throws IOException {
        store(project, FIRST, "a", "true");
        Path linked = store(project, SECOND, "a", "true");
        Path secret = Files.writeString(folder.resolve("secret"), "{:valid? true}");
        Files.delete(linked.resolve("results.edn"));
        Files.createSymbolicLink(linked.resolve("results.edn"), secret);
        Files.createSymbolicLink(project.resolve("store/echo/" + FIRST + "/node-logs"), folder);

        Printed printed = take(project);

        assertTrue(printed.out().contains(SECOND + ": its results.edn is a symbolic link"), printed.out());
        Run run = onlyRun();
        assertEquals(1, run.cells().size());
        Path copy = Archive.cellFolder(run.directory(), run.cells().get(0).id()).resolve("store");
        assertFalse(Files.exists(copy.resolve("node-logs")));
    }

    @Test
    void aSecondImportTakesOnlyWhatIsNew() throws IOException {
        Path first = store(project, FIRST, "a", "true");
        take(project);

        Printed again = take(project, first);

        assertTrue(
                again.out().contains("skipped: 1 test, which " + onlyRun().directory() + " has already"), again.out());
        assertTrue(again.out().contains("Nothing new for glomers-in-go."), again.out());
        onlyRun();
        store(project, SECOND, "a", "true");
        assertEquals(ExitCode.MET.code(), take(project).exitCode());
        assertEquals(2, runs().size());
        assertEquals("repeat=" + SECOND, runs().get(0).cells().get(0).id());
    }

    @Test
    void aPackedStoreIsTheSameTest() throws IOException {
        Path first = store(project, FIRST, "a", "true");
        Files.writeString(first.resolve("jepsen.log"), "\n".repeat(50_000), StandardOpenOption.APPEND);
        take(project);
        PackedStore.pack(first);
        assertFalse(Files.exists(first.resolve("jepsen.log")));

        assertTrue(take(project, first).out().contains(" has already"));
        take(project, "--experiment=again");

        assertEquals(runs().get(1).cells(), runs().get(0).cells());
    }

    @Test
    void aCopyOfAStoreIsNoSecondTest() throws IOException {
        Path first = store(project, FIRST, "a", "true");
        Path copy = store(folder.resolve("backup"), FIRST, "a", "true");

        Printed printed =
                take(first, copy, Files.createSymbolicLink(folder.resolve("latest"), first), "--experiment=all");

        assertTrue(printed.out().contains(copy.toRealPath() + ": is the same as " + first.toRealPath()), printed.out());
        assertEquals(1, onlyRun().cells().size());
    }

    @Test
    void storesOfSeveralPeopleAreToldApartByWhoseTheyAre() throws IOException {
        store(folder.resolve("class/alice/maelstrom"), FIRST, "a", "true");
        store(folder.resolve("class/bob b/maelstrom"), FIRST, "x", "false");

        take(folder.resolve("class"));

        Run run = onlyRun();
        assertEquals("class", run.manifest().experiment());
        assertEquals(
                List.of("alice", "bob b"),
                run.cells().stream().map(cell -> cell.parameters().get("node")).toList());
        assertEquals(1, Archive.open(folder.resolve("archive")).runsOf("class").size());
    }

    @Test
    void renamedResultsOfOnePersonAreNoClassAndNoRepeats() throws IOException {
        List<String> kept = List.of(
                "broadcast/20250301T120000-star",
                "broadcast/20250301T130000+0100-flood",
                "g-counter/2025-03-02",
                "3b/first",
                "3b/second");
        for (String name : kept) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("runs").resolve(name))
                            .resolve("results.edn"),
                    "{:stats {:count %s}, :workload {:valid? true}, :valid? true}".formatted(kept.indexOf(name)));
        }

        take(folder.resolve("runs"));

        List<CellRecord> cells = onlyRun().cells();
        assertTrue(cells.stream().noneMatch(cell -> cell.parameters().containsKey("node")), cells::toString);
        assertEquals(kept.size(), CellGroup.of(cells).size());
        assertEquals(
                List.of("2025-03-01T12:00:00Z", "2025-03-01T12:00:00Z", "2025-03-02T00:00:00Z", "", ""),
                cells.stream()
                        .map(cell -> cell.knownStart().map(Instant::toString).orElse(""))
                        .toList());
        assertFalse(Files.readString(onlyRun().directory().resolve("cells.csv")).contains("1970"));
    }

    @Test
    void storesWithEqualOptionsAreRepeatsUnlessTheUserHasLabelledThemDifferently() throws IOException {
        store(project, "20250301T120000-star", "a", "true");
        store(project, "20250301T130000-star", "b", "true");
        store(project, "20250301T140000-flood", "c", "true");

        take(project);

        assertEquals(
                List.of("star 2", "flood 1"),
                CellGroup.of(onlyRun().cells()).stream()
                        .map(group -> group.name() + " " + group.cells().size())
                        .toList());
    }

    @Test
    void whatNoTwoPeopleAskedAlikeMakesNoColumnsInTheTableOfNodes() throws IOException {
        store(folder.resolve("class/alice"), FIRST, "a", "true");
        Path other = store(folder.resolve("class/bob"), FIRST, "a", "true").resolve("jepsen.log");
        Files.writeString(
                other,
                Files.readString(other)
                        .replace(" \"--nemesis\" \"partition\"", "")
                        .replace("\"--fast\"", "")
                        .replace(":rate 10.0", ":rate 25.0"));

        take(folder.resolve("class"));

        assertEquals(
                "\ufeffnode,\"echo, partition\",echo,passed,judged",
                Files.readAllLines(onlyRun().directory().resolve("grades.csv")).get(0));
    }

    @Test
    void theTableIsNoWiderThanTheTerminal() throws IOException {
        for (int person = 0; person < 25; person++) {
            store(
                    folder.resolve("class/someone-with-a-long-name-and-a-longer-project-" + person),
                    FIRST,
                    "a" + person,
                    "false");
        }
        take(folder.resolve("class"));
        StringWriter text = new StringWriter();
        new ImportSummary(new Terminal(new PrintWriter(text), false, false, OptionalInt.of(80)))
                .print(onlyRun().cells());

        assertTrue(text.toString().contains("someone-with-a-long"), text.toString());
        assertEquals(
                List.of(),
                text.toString().lines().filter(line -> line.length() > 80).toList());
    }

    @Test
    void aStoreThatWasRenamedKeepsTheTimeOfItsTest() throws IOException {
        Path store = store(project, FIRST, "a", "true");
        Path log = store.resolve("jepsen.log");
        Files.writeString(
                log,
                Files.readString(log)
                        .replace(
                                " :time-limit 5",
                                " :start-time\n"
                                        + " #object[org.joda.time.DateTime \"0x1\" \"2024-01-26T11:22:02.775+05:30\"]\n"
                                        + " :time-limit 5"));
        Files.move(store, store.resolveSibling("latest"));

        take(project);

        assertEquals(
                Instant.parse("2024-01-26T05:52:02.775Z"),
                onlyRun().cells().get(0).start());
    }

    @Test
    void whoHasNoTestsHidesNobodyElses() throws IOException {
        store(project, FIRST, "a", "true");
        Path idle = Files.createDirectories(folder.resolve("carol/store"));

        Printed printed = take(idle, project, "--experiment=class");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("skipped: " + idle + ": found no test by Maelstrom in it"), printed.out());
        assertEquals(1, onlyRun().cells().size());
    }

    @Test
    void aDryRunWritesNothing() throws IOException {
        store(project, FIRST, "a", "true");

        Printed printed = take(project, "--dry-run", "--experiment=old");

        assertTrue(printed.out().contains(FIRST + "  maelstrom 0.2.4"), printed.out());
        assertTrue(printed.out().contains("Would import 1 test as old."), printed.out());
        assertFalse(Files.exists(folder.resolve("archive")));
    }

    @Test
    void whatHoldsNoTestIsAnErrorThatSaysWhatIsExpected() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "no archive");
        for (Path nothing : List.of(project, text, folder.resolve("missing"))) {
            Printed printed = take(nothing);
            assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode(), printed.err());
            assertTrue(printed.err().startsWith(nothing + ": found no"), printed.err());
            assertTrue(printed.err().contains("    expected a "), printed.err());
        }
        assertTrue(take(project, "--experiment=../x").err().startsWith("--experiment: found \"../x\""));
        assertFalse(Files.exists(folder.resolve("archive")));
    }

    @Test
    void anImportWithoutAnyVerdictIsNoSuccess() throws IOException {
        Path store = Files.createDirectories(project.resolve("store/broken/" + FIRST));
        Files.writeString(
                store.resolve("jepsen.log"), "INFO [2023-03-01 10:31:29,707] main - jepsen.util 1 :invoke :read nil");
        assertEquals(ExitCode.BAD_INPUT.code(), take(project).exitCode());
        store(project, SECOND, "a", "true");
        assertEquals(ExitCode.MET.code(), take(project).exitCode());
    }

    @Test
    void aLogWithoutOtherFilesIsJudged() throws IOException {
        Path store = Files.createDirectories(project.resolve("store/etcd/" + FIRST));
        String logger = "INFO [2023-03-01 10:31:29,707] jepsen worker 1 - jepsen.util ";
        List<String> ops = List.of("1 :invoke :write 1", "1 :ok :write 1", "2 :invoke :read nil", "2 :ok :read 2");
        String log = logger + String.join("\n" + logger, ops);
        Files.writeString(store.resolve("jepsen.log"), log);
        Printed printed = take(project);
        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        CellRecord cell = onlyRun().cells().get(0);
        assertEquals(CellStatus.INVALID, cell.status(), cell.explanation());
        assertTrue(cell.explanation().contains("nobody had written 2"), cell.explanation());
    }

    private Path packed(String name, Map<String, String> files) throws IOException {
        return packed(name, files, StandardCharsets.UTF_8);
    }

    private Path packed(String name, Map<String, String> files, Charset names) throws IOException {
        Path packed = folder.resolve(name);
        try (OutputStream out = Files.newOutputStream(packed)) {
            if (name.endsWith(".zip")) {
                ZipOutputStream zip = new ZipOutputStream(out, names);
                for (Map.Entry<String, String> file : files.entrySet()) {
                    zip.putNextEntry(new ZipEntry(file.getKey()));
                    zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
                }
                zip.finish();
                return packed;
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, names.name())) {
                for (Map.Entry<String, String> file : files.entrySet()) {
                    byte[] data = file.getValue().getBytes(StandardCharsets.UTF_8);
                    TarArchiveEntry entry = new TarArchiveEntry(file.getKey(), true);
                    entry.setSize(data.length);
                    tar.putArchiveEntry(entry);
                    tar.write(data);
                    tar.closeArchiveEntry();
                }
            }
            try (OutputStream compressed = name.endsWith(".gz")
                    ? new GZIPOutputStream(out)
                    : name.endsWith(".bz2") ? new BZip2CompressorOutputStream(out) : out) {
                compressed.write(bytes.toByteArray());
            }
        }
        return packed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"old.tar", "old.tar.gz", "old.tar.bz2", "old.zip"})
    void aPackedTreeIsAsGoodAsATree(String name) throws IOException {
        store(project, FIRST, "a", "true");
        store(project, SECOND, "x", "false");

        Path packed = packed(name, contents(project));
        Printed printed = take(packed);

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        Run run = onlyRun();
        assertEquals("old", run.manifest().experiment());
        assertEquals(packed.toRealPath().toString(), run.manifest().provenance().get("imported-from"));
        assertEquals(
                List.of(CellStatus.VALID, CellStatus.INVALID),
                run.cells().stream().map(CellRecord::status).toList());
        assertEquals("echo", run.cells().get(0).parameters().get("workload"));
    }

    /** The Java library has no decompressor for these. */
    @ParameterizedTest
    @ValueSource(strings = {"xz", "zstd"})
    void whatAProgramCompressedTheSameProgramUnpacks(String program) throws Exception {
        store(project, FIRST, "a", "true");
        Path tar = packed("old.tar", contents(project));
        Path compressed = folder.resolve("packed");
        needs(Need.program(program));
        ProcessBuilder compress =
                new ProcessBuilder(program, "-c").redirectInput(tar.toFile()).redirectOutput(compressed.toFile());
        assertEquals(0, compress.start().waitFor());

        assertEquals(ExitCode.MET.code(), take(compressed).exitCode());

        assertEquals(CellStatus.VALID, onlyRun().cells().get(0).status());
        byte[] bytes = Files.readAllBytes(compressed);
        Files.write(compressed, Arrays.copyOf(bytes, bytes.length - 20));
        Printed cut = take(compressed, "--experiment=cut");
        assertTrue((cut.out() + cut.err()).contains("packed: is cut off or damaged ("), cut.err());
    }

    /** Windows writes names in an old code page, and old programs on Linux in that of their user. */
    @ParameterizedTest
    @CsvSource({"class.zip, IBM437", "class.tar, ISO-8859-1"})
    void namesInAnotherEncodingAreRefused(String name, String encoding) throws IOException {
        store(folder.resolve("class/Möller"), FIRST, "a", "true");

        Printed printed = take(packed(name, contents(folder.resolve("class")), Charset.forName(encoding)));

        assertEquals(2, printed.exitCode(), printed::toString);
        assertTrue(printed.err().contains("UTF-8"), printed.err());
    }

    @ParameterizedTest
    @CsvSource({"class.zip, UTF-8", "class.tar, UTF-8"})
    void namesAreReadAsUtf8(String name, String encoding) throws IOException {
        store(folder.resolve("class/Möller"), FIRST, "a", "true");
        store(folder.resolve("class/Müller"), FIRST, "b", "true");

        take(packed(name, contents(folder.resolve("class")), Charset.forName(encoding)));

        assertEquals(
                List.of("Möller", "Müller"),
                onlyRun().cells().stream()
                        .map(cell -> cell.parameters().get("node"))
                        .toList());
    }

    @Test
    void aTestIsThereOnceThoughAZipHasItUnderTheNamesOfItsLinks() throws IOException {
        store(project, FIRST, "a", "true");
        Map<String, String> files = contents(project);
        Map<String, String> followed = new TreeMap<>(files);
        files.forEach((name, content) -> {
            followed.put(name.replace("echo/" + FIRST, "latest"), content);
            followed.put(name.replace("echo/" + FIRST, "echo/latest"), content);
        });

        take(packed("old.zip", followed));

        assertEquals("repeat=" + FIRST, onlyRun().cells().get(0).id());
        assertEquals(1, onlyRun().cells().size());
    }

    @Test
    void anArchiveThatCanNotBeReadIsNamedWithTheFix() throws IOException {
        store(project, FIRST, "a", "true");
        Path secret = packed("secret.zip", contents(project));
        byte[] bytes = Files.readAllBytes(secret);
        bytes[6] |= 1; // the flag for encryption, of the first file
        Files.write(secret, bytes);
        Path other = Files.write(folder.resolve("old.7z"), new byte[] {'7', 'z', (byte) 0xBC, (byte) 0xAF, 0x27, 0x1C});

        for (Path archive : List.of(secret, other)) {
            Printed printed = take(archive);
            assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode());
            assertTrue(printed.err().startsWith(archive + ": found "), printed.err());
            assertTrue(printed.err().contains("unpack it yourself, and import the directory"), printed.err());
        }
        assertFalse(Files.exists(folder.resolve("archive")));
    }

    @Test
    void anArchiveThatMayNotBeReadIsNamedWithTheFix() throws IOException {
        Path packed = packed("old.zip", Map.of("store/notes", "x"));
        Files.setPosixFilePermissions(packed, Set.of());
        assumeFalse(Files.isReadable(packed), "root may read all files");

        Printed printed = take(packed);

        assertTrue(printed.err().startsWith(packed + ": found a file that you may not read"), printed.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.tar", "evil.zip"})
    void anArchiveThatWritesElsewhereIsRefused(String name) throws IOException {
        store(project, FIRST, "a", "true");
        Map<String, String> files = contents(project);
        files.put("store/../../../escaped", "x");

        Printed printed = take(packed(name, files));

        assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode());
        assertTrue(printed.err().contains("is not a name that stays inside it; nothing was imported"), printed.err());
        assertFalse(Files.exists(folder.resolve("archive")));
    }

    @Test
    void ofAnArchiveThatIsCutAllBeforeTheCutIsTaken() throws IOException {
        store(project, FIRST, "a", "true");
        store(project, SECOND, "a", "true");
        Path whole = packed("cut.tar", contents(project));
        byte[] bytes = Files.readAllBytes(whole);
        int secondLog = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(SECOND + "/jepsen.log");
        Files.write(whole, Arrays.copyOf(bytes, secondLog + 600));

        Printed printed = take(whole);

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("cut.tar: is cut off or damaged"), printed.out());
        assertEquals(CellStatus.VALID, onlyRun().cells().get(0).status());
    }
}
