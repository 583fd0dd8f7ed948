package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.Schemas;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.experiment.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resuming, adding repeats and merging go by what each test has depended on. */
final class TestRecordIT {
    /** Only a node with peers imports its module, and only that node lists and reads files. */
    private static final String NODE = """
            #!/usr/bin/env -S python3 -B
            import json, os, sys
            here = os.path.dirname(os.path.abspath(__file__))
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                if len(body.get("node_ids", [])) > 1:
                    import settings
                    open(here + "/data/limit.txt").read()
                    os.listdir(here + "/plugins")
                    os.path.exists(here + "/override.txt")
                    open(here + "/current").read()
                body = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                body = {key: body[key] for key in ("type", "in_reply_to", "echo") if key in body}
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    private static final String EXPERIMENT = """
            question: Does it echo?
            workload: echo
            node: %s
            options: {time-limit: 1}
            matrix: {node-count: [1, 2]}
            """;

    private static final String BUILT = "{command: ./built, build: cp node.py built}";

    @TempDir
    private Path folder = Path.of("");

    private Path project = Path.of("");

    @BeforeEach
    void writeProject() throws IOException {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        project = Files.createDirectory(folder.resolve("project"));
        Files.setPosixFilePermissions(write("node.py", NODE), PosixFilePermissions.fromString("rwxr-xr-x"));
        write("settings.py", "COPIES = 1\n");
        write("data/limit.txt", "1\n");
        write("plugins/first", "");
        write("data/other.txt", "2\n");
        Files.createSymbolicLink(project.resolve("current"), Path.of("data/limit.txt"));
        write("echo.yaml", EXPERIMENT.formatted("./node.py"));
    }

    @AfterEach
    void forgetTheCommandLine() {
        ProcessArguments.set(List.of());
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).resolveSibling(""));
        return Files.writeString(project.resolve(name), text);
    }

    private Printed glomers(int exitCode, String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--results=" + folder.resolve("results"));
        ProcessArguments.set(line);
        Printed printed = Printed.asTyped(line);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private Printed run(int exitCode, String... flags) {
        List<String> line = new ArrayList<>(List.of("run", project + "/echo.yaml"));
        line.addAll(List.of(flags));
        return glomers(exitCode, line.toArray(String[]::new));
    }

    private Run newest() {
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    /** Both forms of {@code --resume} name this text, and leave the run as it was. */
    private void assertRefused(String named) {
        Run before = newest();
        for (Printed printed : List.of(
                run(2, "--resume", "--repeats=2"),
                glomers(2, "run", "--resume", before.directory().toString(), "--repeats=2"))) {
            assertTrue(printed.err().contains(named), printed::toString);
        }
        assertEquals(before, newest());
    }

    private void assertGrows() {
        glomers(0, "run", "--resume", newest().directory().toString(), "--repeats=2", "--jobs=1");
        assertEquals(4, newest().cells().size());
    }

    @ParameterizedTest
    @CsvSource({
        "settings.py, ./settings.py has changed",
        "data/limit.txt, ./data/limit.txt has changed",
        "override.txt, ./override.txt is new",
        "plugins/second, ./plugins/second is new",
        "json.py, ./json.py is new"
    })
    void aRunGetsNoRepeatsAfterAChangeToAFileThatOnlySomeOfItsTestsUse(String file, String named) throws IOException {
        run(0);
        write(file, "COPIES = 9\n");

        assertRefused(named);
    }

    @Test
    @Tag("short")
    void contentsCountAndTimesDoNot() throws IOException {
        run(0);
        Path module = project.resolve("settings.py");
        FileTime time = Files.getLastModifiedTime(module);
        Files.setLastModifiedTime(write("settings.py", "COPIES = 9\n"), time);
        assertRefused("./settings.py");

        write("settings.py", "COPIES = 1\n");
        write("screen.log", "");
        write("data/other.txt", "3\n");
        assertGrows();
        Path test = Archive.cellFolder(newest().directory(), "node-count=2");
        assertEquals(List.of(), TestRecord.in(test).orElseThrow().gaps());
        assertEquals(List.of(), Schemas.complaints("tests", newest().directory().resolve("tests.json")));
        assertEquals(List.of(), Schemas.complaints("identity", test.resolve("identity.json")));
    }

    @Test
    void theTargetOfALinkCounts() throws IOException {
        run(0);
        Files.delete(project.resolve("current"));
        Files.createSymbolicLink(project.resolve("current"), Path.of("data/other.txt"));

        assertRefused("./current");
    }

    @Test
    void everyNameCountsInADirectoryThatTheNodeListsBesidesPython() throws IOException {
        write("settings.py", "import os\nFLAGS = os.listdir(os.path.dirname(__file__))\n");
        run(0);
        write("fast.flag", "");

        assertRefused("./fast.flag is new");
    }

    @Test
    void aNodeIsBuiltBeforeItIsCompared() throws IOException {
        write("echo.yaml", EXPERIMENT.formatted(BUILT));
        run(0);
        Path first = newest().directory();
        Files.delete(Archive.cellFolder(first, "node-count=1").resolve("cell.json"));
        write("node.py", NODE + "# edited\n");

        assertTrue(run(2, "--resume").err().contains("./built has changed"));
        assertRefused("./built has changed");
        run(0, "--resume=auto");
        assertFalse(newest().directory().equals(first));

        write("node.py", NODE);
        run(0, "--resume");
        assertEquals(0, Archive.cellsLeft(first, Archive.manifest(first)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--twice", "--rate=7", "--latency=3"})
    void aFlagThatChangesResultsIsNamed(String flag) {
        run(0);

        String refusal = run(2, "--resume", "--repeats=2", flag).err();

        assertTrue(refusal.contains(flag.replaceAll("^--|=.*", "") + ": there not set"), refusal);
    }

    @Test
    void whatCannotBeRecordedIsNeitherResumedNorMerged() throws IOException {
        String gap = TestRecord.Gap.UNWATCHED_NODES.reason();
        run(0, "--clock=real", "--only=node-count=1");
        Printed resumed = glomers(2, "run", "--resume", newest().directory().toString(), "--repeats=2");
        assertTrue(resumed.err().contains(gap), resumed::toString);

        Printed merged =
                glomers(2, "merge", shard(project, "1/2", "--clock=real"), shard(project, "2/2", "--clock=real"));
        assertTrue(merged.err().contains(gap), merged::toString);
    }

    @Test
    @Tag("short")
    void aRevisionGetsNoRepeatsIfItsBuildMakesAnotherProgram() throws IOException {
        needs(Need.GIT);
        Path library = Files.writeString(folder.resolve("library.txt"), "# first\n");
        String node = "{git: HEAD, build: 'cat node.py %s >built && chmod +x built', command: [./built]}";
        write("echo.yaml", EXPERIMENT.formatted(node.formatted(library)));
        for (String line : List.of("init -q", "add .", "-c user.name=a -c user.email=a@example.invalid commit -qm a")) {
            assertTrue(Git.ask(project, line.split(" ")).isPresent(), line);
        }
        run(0);

        Files.writeString(library, "# second\n");
        assertRefused("the revision's built has changed");

        Files.writeString(library, "# first\n");
        assertGrows();
    }

    @Test
    @Tag("short")
    void aTestThatRunsAgainSaysWhatHasChanged() throws IOException {
        run(0);
        write("settings.py", "COPIES = 9\n");
        run(0);

        List<String> reasons = Files.readAllLines(newest().directory().resolve("run.log")).stream()
                .filter(line -> line.contains("runs again"))
                .map(line -> line.substring(line.lastIndexOf("; ") + 2))
                .toList();
        assertEquals(List.of("node-count=2 runs again: ./settings.py has changed."), reasons);
    }

    @Test
    void aRunGoesOnFromItsStoredTestsAfterItsExperimentWasEdited() throws IOException {
        run(0, "--rate=7", "--quick");
        write("echo.yaml", EXPERIMENT.formatted("echo").replace("[1, 2]", "[3]"));

        assertGrows();

        assertTrue(newest().cells().stream()
                .allMatch(cell -> "7".equals(cell.parameters().get("rate"))));
    }

    @Test
    void shardsFromTwoCopiesOfAProjectAreMergedOnlyIfTheirFilesAndFlagsAreEqual() throws IOException {
        Path copy = folder.resolve("copy");
        FileUtils.copyDirectory(project.toFile(), copy.toFile());
        Files.delete(copy.resolve("current"));
        Files.createSymbolicLink(copy.resolve("current"), Path.of("data/limit.txt"));
        Files.setPosixFilePermissions(copy.resolve("node.py"), PosixFilePermissions.fromString("rwxr-xr-x"));
        String first = shard(project, "1/2");

        glomers(0, "merge", first, shard(copy, "2/2"));
        assertTrue(glomers(2, "merge", first, shard(copy, "2/2", "--rate=7"))
                .err()
                .contains("rate: there not set, here 7"));
        Files.writeString(copy.resolve("node.py"), NODE + "# edited\n");
        assertTrue(glomers(2, "merge", first, shard(copy, "2/2")).err().contains("./node.py has changed"));
    }

    private String shard(Path directory, String shard, String... flags) {
        List<String> line = new ArrayList<>(List.of("run", directory + "/echo.yaml", "--shard=" + shard));
        line.addAll(List.of(flags));
        glomers(0, line.toArray(String[]::new));
        return newest().directory().toString();
    }

    @Test
    void aHuntIsNotResumedAfterAChangeToAnImportedFile() throws IOException {
        String[] hunt = {"hunt", project + "/echo.yaml", "--hunt=seeds", "--seeds=2", "--resume=auto"};
        glomers(0, hunt);
        write("settings.py", "COPIES = 9\n");

        Printed printed = glomers(2, "hunt", project + "/echo.yaml", "--hunt=seeds", "--seeds=4", "--resume");

        assertTrue(printed.err().contains("./settings.py has changed"), printed::toString);
        write("settings.py", "COPIES = 1\n");
        glomers(0, "hunt", project + "/echo.yaml", "--hunt=seeds", "--seeds=4", "--resume");
    }

    @Test
    void aRunIsContinuedFromAnyDirectoryAndEndsWithItsProcess() throws Exception {
        Path screen = folder.resolve("screen.txt");
        RunnerProcess.startIn(project, screen, "run", "echo.yaml", "--node=./node.py", "--results=../results")
                .expect(0);
        Path run = newest().directory();

        RunnerProcess resumed =
                RunnerProcess.startIn(folder, screen, "run", "--resume", run.toString(), "--repeats=2000");
        Path added = Archive.cellFolder(run, "node-count=1,repeat=2").resolve("cell.json");
        while (Files.notExists(added) && resumed.process().isAlive()) {
            Thread.sleep(20);
        }

        assertTrue(resumed.isKilledAfter(Duration.ZERO), Files.readString(screen));
        assertFalse(Archive.isBeingWritten(run));
    }
}
