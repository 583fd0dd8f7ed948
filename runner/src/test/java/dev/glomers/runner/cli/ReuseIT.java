package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Schemas;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run takes from the archive what it would have found itself, and nothing else. */
final class ReuseIT {
    private static final long SEED = 1;

    /** These columns depend on the wall clock, or name a run. */
    private static final Set<String> INCIDENTAL =
            Set.of("run-id", "start", "duration-s", "cpu-per-op", "busy-elsewhere", "reused-from");

    /** It echoes correctly unless one of its inputs says "wrong". */
    private static final String NODE = """
            import colorsys, json, os, sys
            import settings
            here = os.path.dirname(os.path.abspath(__file__))
            marks = [settings.MARK, getattr(colorsys, "MARK", ""), os.environ["MARK"], os.environ["BY_INTERPRETER"], sys.argv[-1]]
            marks += [open(here + "/data/" + name).read() for name in ("file", "link")]
            for line in sys.stdin:
                message = json.loads(line)
                asked = message["body"]
                body = {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
                if "echo" in asked:
                    body["echo"] = "?" if "wrong" in marks else asked["echo"]
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    private static final String EXPERIMENT = """
            question: Does it echo?
            workload: echo
            node: {command: [./interpreter, ./node.py, right], env: {MARK: right}}
            options: {node-count: 1, time-limit: 1, rate: 10}
            expectations: {ops: "< 30"}
            race-tests: false
            """;

    /** Each of these makes the test fail. */
    private enum Change {
        IMPORTED_FILE(project -> project.write("settings.py", "MARK = 'wrong'  # edited\n")),
        SAME_SIZE_AND_TIME(project -> {
            Path file = project.directory().resolve("settings.py");
            FileTime time = Files.getLastModifiedTime(file);
            project.replace("settings.py", "right", "wrong");
            Files.setLastModifiedTime(file, time);
        }),
        SHADOWING_MODULE(project -> project.write("colorsys.py", "MARK = 'wrong'\n")),
        TARGET_OF_LINK(project -> link(project, "wrong")),
        DATA_FILE(project -> project.write("data/file", "wrong")),
        INTERPRETER(project -> project.replace("interpreter", "right", "wrong")),
        VARIABLE(project -> project.replace("echo.yaml", "MARK: right", "MARK: wrong")),
        ARGUMENT(project -> project.replace("echo.yaml", "py, right", "py, wrong")),
        OPTION(project -> project.replace("echo.yaml", "rate: 10", "rate: 100")),
        LIMIT(project -> project.replace("echo.yaml", "< 30", "< 2"));

        @SuppressWarnings("ImmutableEnumChecker")
        private final Edit edit;

        Change(Edit edit) {
            this.edit = edit;
        }
    }

    private interface Edit {
        void applyTo(TestProject project) throws IOException;
    }

    /** @param reused for each row, whether its result was known */
    private record Ended(int exitCode, List<Map<String, String>> rows, List<Boolean> reused, String screen) {
        List<Object> result() {
            return List.of(exitCode, rows);
        }
    }

    @TempDir
    private Path folder = Path.of("");

    private TestProject project = new TestProject(Path.of(""));
    private Path archive = Path.of("");

    @BeforeEach
    void writeProject() throws IOException {
        needs(Need.VIRTUAL_TIME);
        project = TestProject.in(folder.resolve("project"));
        archive = folder.resolve("results");
        Files.createDirectory(project.directory().resolve("data"));
        restore();
    }

    /** Writes each file of the sound node again. */
    private void restore() throws IOException {
        project.write("node.py", NODE);
        project.write("echo.yaml", EXPERIMENT);
        project.write("interpreter", "#!/bin/sh\nBY_INTERPRETER=right exec python3 -B \"$@\"\n");
        project.write("settings.py", "MARK = 'right'\n");
        project.write("data/file", "right");
        project.write("data/right", "right");
        project.write("data/wrong", "wrong");
        link(project, "right");
        Files.deleteIfExists(project.directory().resolve("colorsys.py"));
    }

    private static void link(TestProject project, String target) throws IOException {
        Path link = project.directory().resolve("data/link");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, Path.of(target));
    }

    private List<String> line(String... flags) {
        return Stream.concat(
                        Stream.of("run", project.directory() + "/echo.yaml", "--no-shrink", "--results=" + archive),
                        Stream.of(flags))
                .toList();
    }

    private Ended run(String... flags) throws IOException {
        Printed printed = Printed.asTyped(line(flags));
        assertTrue(printed.exitCode() <= 1, printed::toString);
        return ended(printed.exitCode(), printed.out() + printed.err());
    }

    private Ended ended(int exitCode, String screen) throws IOException {
        CSVFormat withHeader = CSVFormat.DEFAULT.builder().setHeader().get();
        try (CSVParser table = CSVParser.parse(Files.readString(newest().resolve("cells.csv")), withHeader)) {
            List<Map<String, String>> rows =
                    table.stream().map(CSVRecord::toMap).toList();
            List<Boolean> reused =
                    rows.stream().map(row -> !"".equals(row.get("reused-from"))).toList();
            rows.forEach(row -> row.keySet().removeAll(INCIDENTAL));
            return new Ended(exitCode, rows, reused, screen);
        }
    }

    private Path newest() {
        return Archive.open(archive).runs().get(0);
    }

    private Path test() {
        return Archive.cellFolder(
                newest(), Archive.read(newest()).cells().get(0).id());
    }

    private static void assertReused(boolean isExpected, Ended run) {
        assertEquals(List.of(isExpected), run.reused(), run.screen());
    }

    @Test
    void afterAnyChangeARunEqualsAFreshOne() throws IOException {
        Ended sound = run();
        assertEquals(0, sound.exitCode(), sound.screen());
        List<Change> changes = new ArrayList<>(List.of(Change.values()));
        Collections.shuffle(changes, new Random(SEED));
        for (Change change : changes) {
            String where = change + " with seed " + SEED;
            change.edit.applyTo(project);

            Ended second = run();
            Ended third = run();
            Ended fresh = run("--fresh");

            assertEquals(1, fresh.exitCode(), where);
            assertEquals(fresh.result(), second.result(), where);
            assertEquals(fresh.result(), third.result(), where);
            assertEquals(
                    List.of(List.of(change == Change.LIMIT), List.of(true), List.of(false)),
                    List.of(second.reused(), third.reused(), fresh.reused()),
                    where);
            restore();
            assertEquals(sound.result(), run().result(), where);
        }
    }

    @Test
    @Tag("short")
    void anUnchangedTestIsNamedAsSuchAndItsRunIsWhole() throws IOException {
        Ended first = run();
        Path earlier = newest();
        restore();

        Ended second = run();
        FileUtils.deleteDirectory(earlier.toFile());

        assertEquals(first.result(), second.result());
        assertFalse(first.screen().contains("unchanged"), first.screen());
        assertTrue(
                second.screen().matches("(?s).*\nRan no test\\. 1 is unchanged since [-: \\d]+\\.\n.*"),
                second.screen());
        assertTrue(Files.readString(newest().resolve("report.md")).contains("from echo/" + earlier.getFileName()));
        assertEquals(List.of(), Schemas.complaints(newest()));
        assertEquals(
                0,
                Printed.by("replay", test().toString(), "--results=" + folder.resolve("replays"))
                        .exitCode());
        assertReused(true, run());
    }

    @Test
    void emptyingTheFilesOfAReusedResultLeavesTheEarlierRunWhole() throws IOException {
        project.replace("echo.yaml", "rate: 10", "rate: 3000");
        run();
        Path earlier = newest();
        long bytes = FileUtils.sizeOfDirectory(earlier.toFile());
        assertReused(true, run());

        Collection<File> files = FileUtils.listFiles(test().toFile(), null, true);
        assertTrue(files.stream().anyMatch(file -> file.length() > 256 << 10), "a file is worth sharing");
        for (File file : files) {
            Files.write(file.toPath(), new byte[0]);
        }

        assertEquals(bytes, FileUtils.sizeOfDirectory(earlier.toFile()));
    }

    @Test
    void aResultOutlivesTheRunThatCleanHasDeleted() throws IOException {
        Ended first = run();
        Path earlier = newest();
        run();

        Printed cleaned = Printed.by("clean", "--keep=1", "--yes", "--results=" + archive);
        assertFalse(Files.exists(earlier), cleaned::toString);
        Ended third = run();

        assertReused(true, third);
        assertEquals(first.result(), third.result());
        assertEquals(List.of(), Schemas.complaints(newest()));
    }

    @Test
    void aMovedArchiveStillKnowsItsResults() throws IOException {
        run();
        archive = Files.move(archive, folder.resolve("moved"));

        assertReused(true, run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cell.json", "detail.json", "store/results.edn", "the index"})
    void aDamagedResultRunsAgainWithoutAWord(String name) throws IOException {
        Ended first = run("--no-pack");
        try (Stream<Path> index = Files.list(archive.resolve(".known/store"))) {
            for (Path file : name.equals("the index") ? index.toList() : List.of(test().resolve(name))) {
                String text = Files.readString(file);
                Files.writeString(file, text.substring(0, text.length() / 2));
            }
        }

        Ended second = run("--no-pack");

        assertReused(false, second);
        assertEquals(first.result(), second.result());
        assertFalse(second.screen().contains(name), second.screen());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--twice", "--clock=real"})
    void someTestsAlwaysRun(String flag) throws IOException {
        run(flag);

        assertReused(false, run(flag));
    }

    @Test
    void aNodeThatLeavesAFileAlwaysRuns() throws IOException {
        project.write("settings.py", "MARK = 'right'\nopen(__file__ + '.count', 'a').write('x')\n");
        run();

        assertReused(false, run());
    }

    @Test
    void equalTestsOfARunTakePlaceOnceAndEachHasItsOwnLimits() throws IOException {
        project.write("echo.yaml", EXPERIMENT + "cases: [{name: easy}, {name: hard, expectations: {ops: '< 2'}}]\n");

        Ended once = run();

        assertEquals(List.of(false, true), once.reused(), once.screen());
        assertEquals(
                List.of("met", "missed"),
                once.rows().stream().map(row -> row.get("grade")).toList());
        assertEquals(run("--fresh").result(), once.result());
    }

    @Test
    void onlyTheNewTestsOfAMatrixRun() throws IOException {
        project.replace("echo.yaml", "node-count: 1, ", "");
        String rest = project.read("echo.yaml");
        project.write("echo.yaml", rest + "matrix: {node-count: [1, 2]}\n");
        run();
        project.write("echo.yaml", rest + "matrix: {node-count: [1, 2, 3]}\n");

        assertEquals(List.of(true, true, false), run().reused());
    }

    @Test
    void anotherBuildOfGlomersKnowsNothing() throws Exception {
        Path jar = Files.copy(Path.of("target/glomers.jar"), folder.resolve("glomers.jar"));
        project.replace("echo.yaml", "node: .*", "node: echo");
        Ended first = runJar(jar);
        assertReused(true, runJar(jar));
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.writeString(entries.getPath("patch.txt"), "");
        }

        Ended patched = runJar(jar);

        assertReused(false, patched);
        assertEquals(first.result(), patched.result());
    }

    private Ended runJar(Path jar) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-jar", jar.toString()));
        command.addAll(line());
        Path output = folder.resolve("screen.txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return ended(0, new RunnerProcess(process, output).expect(0));
    }

    @Test
    void aComparisonSaysThatAReusedResultIsNoNewObservation() throws IOException {
        run();
        Path earlier = newest();
        run();
        assertNotEquals(earlier, newest());

        Printed compared = Printed.by("compare", earlier.toString(), newest().toString(), "--results=" + archive);

        assertTrue(compared.out().contains("both runs have the same tests"), compared::toString);
    }
}
