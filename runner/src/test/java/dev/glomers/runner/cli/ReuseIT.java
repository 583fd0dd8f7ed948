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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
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
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run takes from the archive what it would have found itself, and nothing else. */
final class ReuseIT {
    private static final long SEED = 1;
    private static final String TWO_TESTS = "--repeats=2";

    /** These columns depend on the wall clock, or name a run. */
    private static final Set<String> INCIDENTAL =
            Set.of("run-id", "start", "duration-s", "cpu-per-op", "busy-elsewhere", "reused-from");

    /** It echoes correctly unless one of its inputs says "wrong". */
    private static final String NODE = """
            import colorsys, json, os, pathlib, sys
            import package, settings
            here = os.path.dirname(os.path.abspath(__file__))
            marks = [settings.MARK, getattr(colorsys, "MARK", ""), os.environ["MARK"], os.environ["BY_INTERPRETER"], sys.argv[-1]]
            marks += [open(here + "/data/" + name).read() for name in ("file", "link")]
            marks += [file.read_text() for file in pathlib.Path(here, "package").glob("*.json")]
            marks += [open("mark").read()]
            marks += ["wrong" if os.path.getmtime(here + "/data/stamp") > 1.6e9 else ""]
            for line in sys.stdin:
                message = json.loads(line)
                asked = message["body"]
                body = {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
                if "echo" in asked:
                    body["echo"] = "?" if "wrong" in marks else asked["echo"]
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    /** It starts in the link {@code current}, and takes marks from the newer variant and from the files beside it. */
    private static final String INTERPRETER = """
            #!/bin/sh
            start=$PWD
            cd "${0%/*}" || exit
            export BY_INTERPRETER=right
            [ variants/debug -nt variants/release ] && . variants/debug || . variants/release
            for file in *.env; do [ "$file" = '*.env' ] || . "./$file"; done
            cd entered && read -r mark <mark
            [ "$mark" = wrong ] && BY_INTERPRETER=wrong
            cd "$start" && exec /usr/bin/python3 -B "$@"
            """;

    private static final String EXPERIMENT = """
            question: Does it echo?
            workload: echo
            node: {command: [@/interpreter, @/node.py, right], cwd: current, env: {MARK: right}}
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
        TARGET_OF_LINK(project -> link(project, "data/link", "wrong")),
        LINK_TO_WORKING_DIRECTORY(project -> link(project, "current", "v2")),
        LINK_THAT_IS_ENTERED(project -> link(project, "entered", "v2")),
        LINK_BEHIND_A_LINK(project -> link(project, "stable", "v2")),
        NEW_FILE_IN_PACKAGE(project -> project.write("package/local.json", "wrong")),
        NEW_FILE_BESIDE_WRAPPER(project -> project.write("local.env", "BY_INTERPRETER=wrong\n")),
        NEWER_VARIANT(project -> setYear(project, "variants/debug", 2022)),
        OLDER_VARIANT(project -> setYear(project, "variants/release", 2018)),
        TIME_OF_FILE(project -> setYear(project, "data/stamp", 2022)),
        DATA_FILE(project -> project.write("data/file", "wrong")),
        INTERPRETER(project -> project.replace("interpreter", "=right", "=wrong")),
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
        for (String directory : List.of("data", "package", "variants", "v1", "v2")) {
            Files.createDirectory(project.directory().resolve(directory));
        }
        restore();
    }

    /** Writes each file of the sound node again. */
    private void restore() throws IOException {
        project.write("node.py", NODE);
        project.write("echo.yaml", experiment());
        project.write("interpreter", INTERPRETER);
        project.write("settings.py", "MARK = 'right'\n");
        project.write("package/__init__.py", "");
        project.write("variants/debug", "BY_INTERPRETER=wrong\n");
        project.write("variants/release", "");
        for (String name : List.of("data/file", "data/right", "data/stamp", "v1/mark")) {
            project.write(name, "right");
        }
        project.write("data/wrong", "wrong");
        project.write("v2/mark", "wrong");
        setYear(project, "data/stamp", 2019);
        setYear(project, "variants/debug", 2019);
        setYear(project, "variants/release", 2020);
        link(project, "data/link", "right");
        link(project, "stable", "v1");
        link(project, "current", "stable");
        link(project, "entered", "v1");
        for (String name : List.of("colorsys.py", "package/local.json", "local.env")) {
            Files.deleteIfExists(project.directory().resolve(name));
        }
    }

    private String experiment() {
        return EXPERIMENT.replace("@", project.directory().toString());
    }

    private static void link(TestProject project, String name, String target) throws IOException {
        Path link = project.directory().resolve(name);
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, Path.of(target));
    }

    private static void setYear(TestProject project, String name, int year) throws IOException {
        Files.setLastModifiedTime(
                project.directory().resolve(name), FileTime.from(Instant.parse(year + "-01-01T00:00:00Z")));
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

    @ParameterizedTest
    @EnumSource(Change.class)
    void afterAnyChangeResumingAndMergingEqualAFreshRunOrAreRefused(Change change) throws IOException {
        Path firstShard = shard("1/2");
        Path missingResult = interruptRun();
        change.edit.applyTo(project);

        Optional<Ended> resumed = unlessRefused(line(TWO_TESTS, "--resume"));
        Optional<Ended> merged = merge(firstShard, shard("2/2"));

        if (resumed.isEmpty()) {
            assertFalse(Files.exists(missingResult));
        }
        if (resumed.isPresent() || merged.isPresent()) {
            Ended fresh = run(TWO_TESTS, "--fresh");
            resumed.ifPresent(it -> assertEquals(fresh.result(), it.result(), it.screen()));
            merged.ifPresent(it -> assertEquals(fresh.rows(), it.rows(), it.screen()));
        }
    }

    @Test
    void afterEachFileWasWrittenAgainResumingAndMergingEqualAFreshRun() throws IOException {
        Path firstShard = shard("1/2");
        interruptRun();
        restore();

        Ended resumed = unlessRefused(line(TWO_TESTS, "--resume")).orElseThrow();
        Ended merged = merge(firstShard, shard("2/2")).orElseThrow();

        Ended fresh = run(TWO_TESTS, "--fresh");
        assertEquals(fresh.result(), resumed.result());
        assertEquals(fresh.result(), merged.result());
    }

    /** Makes a run whose second test has no result, and returns the file of that result. */
    private Path interruptRun() throws IOException {
        run(TWO_TESTS);
        Path second = Archive.cellFolder(
                newest(), Archive.read(newest()).cells().get(1).id());
        Files.delete(second.resolve("cell.json"));
        return second.resolve("cell.json");
    }

    private Path shard(String part) throws IOException {
        Path shards = folder.resolve("shard-" + part.charAt(0));
        List<String> line = new ArrayList<>(line(TWO_TESTS, "--shard=" + part));
        line.replaceAll(word -> word.startsWith("--results=") ? "--results=" + shards : word);
        Printed printed = Printed.asTyped(line);
        assertTrue(printed.exitCode() <= 1, printed::toString);
        return Archive.open(shards).runs().get(0);
    }

    private Optional<Ended> merge(Path first, Path second) throws IOException {
        archive = folder.resolve("merged");
        return unlessRefused(List.of("merge", first.toString(), second.toString(), "--results=" + archive));
    }

    private Optional<Ended> unlessRefused(List<String> line) throws IOException {
        Printed printed = Printed.asTyped(line);
        return printed.exitCode() == 2
                ? Optional.empty()
                : Optional.of(ended(printed.exitCode(), printed.out() + printed.err()));
    }

    @Test
    void shardsFromTwoCopiesAreMergedAlthoughTheirFilesHaveOtherTimes() throws IOException {
        project.replace("echo.yaml", "\\[.*right\\], cwd: current", "[./interpreter, ./node.py, right]");
        project.write("mark", "right");
        Path firstShard = shard("1/2");
        project = new TestProject(Files.move(project.directory(), folder.resolve("other")));
        setYear(project, "data/stamp", 2018);

        assertTrue(merge(firstShard, shard("2/2")).isPresent());
    }

    @Test
    void aNewFileBesideAScriptCountsOnlyIfPythonCouldImportIt() throws IOException {
        project.write(
                "interpreter",
                "#!/bin/sh\nBY_INTERPRETER=right PYTHONDONTWRITEBYTECODE= exec /usr/bin/python3 \"$@\"\n");
        run();
        assertTrue(Files.exists(project.directory().resolve("__pycache__")));
        project.write("slurm-1.out", "");

        assertReused(true, run());
    }

    @Test
    void aResultOfOutdatedBytecodeHoldsOnlyWhileThatIsThere() throws IOException {
        project.replace("interpreter", "exec /usr/bin/python3 -B", "PYTHONDONTWRITEBYTECODE= exec /usr/bin/python3");
        run();
        Change.SAME_SIZE_AND_TIME.edit.applyTo(project);
        assertEquals(0, run().exitCode(), "Python still runs the old bytecode");
        FileUtils.deleteDirectory(project.directory().resolve("__pycache__").toFile());

        assertEquals(1, run().exitCode());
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open(here + '/node.log', 'a').write('x')",
                "open(here + '/node.log', 'w+').write('x')",
                "os.makedirs(here + '/logs', exist_ok=True); logging.basicConfig(filename=here + '/logs/n0')"
            })
    void aNodeThatLogsToAFileIsReusedResumedAndMerged(String statement) throws IOException {
        startNodeWith(statement);
        run();

        assertReused(true, run());
        interruptRun();
        assertTrue(unlessRefused(line(TWO_TESTS, "--resume")).isPresent());
        assertTrue(merge(shard("1/2"), shard("2/2")).isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open(here + '/count', 'a').write('x'); open(here + '/count').read()",
                "open(here + '/count', 'a').write('x'); os.path.getsize(here + '/count')",
                "open(here + '/count', 'a+').write('x')",
                "os.mkdir(here + '/once')",
                "os.remove(here + '/data/wrong')",
                "os.rename(here + '/data/wrong', here + '/data/taken')"
            })
    void aNodeThatCanSeeWhatItHasLeftRunsAgain(String statement) throws IOException {
        startNodeWith(statement);
        assertEquals(0, run().exitCode());

        assertReused(false, run());
    }

    private void startNodeWith(String statement) throws IOException {
        project.write(
                "settings.py",
                "import logging, os\nMARK = 'right'\nhere = os.path.dirname(__file__)\n" + statement + "\n");
    }

    @Test
    void aRunIsNotResumedAfterTheJarOfItsCheckerHasChanged() throws IOException {
        // The jar may be empty, since its class loader also finds the classes of the tests.
        Path jar = project.directory().resolve("fine.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        String workload = "workload: {requests: {echo: {send: {type: echo}}}, check: 'fine.jar:%s'}";
        project.replace(
                "echo.yaml",
                "workload: echo",
                Matcher.quoteReplacement(workload.formatted(StoredFailuresIT.Fine.class.getName())));
        interruptRun();
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.writeString(entries.getPath("patch.txt"), "");
        }

        Printed printed = Printed.asTyped(line(TWO_TESTS, "--resume"));

        assertEquals(2, printed.exitCode(), printed::toString);
        assertTrue(printed.err().contains("fine.jar has changed"), printed::toString);
    }

    @Test
    void equalTestsOfARunTakePlaceOnceAndEachHasItsOwnLimits() throws IOException {
        project.write("echo.yaml", experiment() + "cases: [{name: easy}, {name: hard, expectations: {ops: '< 2'}}]\n");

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
