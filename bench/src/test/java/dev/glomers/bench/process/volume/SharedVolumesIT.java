package dev.glomers.bench.process.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.checkers.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes work together through volumes. The service {@code client} ends each test by its exit. */
class SharedVolumesIT {
    private static final List<String> TEST =
            List.of("test", "-w", "system.yaml", "--system", "system.yaml", "--seed", "1");

    private static Path image;

    @TempDir
    Path directory;

    @BeforeAll
    static void writeImage(@TempDir Path common) throws IOException, InterruptedException {
        image = StepsImage.write(common);
    }

    @BeforeEach
    void writeFiles() throws IOException {
        Files.copy(image, directory.resolve("steps.tar"));
        Files.writeString(
                Files.createDirectories(directory.resolve("data/part")).resolve("file"), "user");
    }

    private static String service(String name, int count, String volumes, String steps) {
        return "  " + name + ": {image: steps.tar, count: " + count + ", volumes: " + list(volumes) + ", command: "
                + list(steps) + "}\n";
    }

    private static String list(String words) {
        return "[\"" + String.join("\", \"", words.strip().split("\\s+", -1)) + "\"]";
    }

    private void writeSystem(String... lines) throws IOException {
        Files.writeString(
                directory.resolve("system.yaml"), "workload: {client: client}\nservices:\n" + String.join("", lines));
    }

    private BenchRun test(String... flags) {
        BenchRun run = BenchRun.of(
                directory, Stream.concat(TEST.stream(), Stream.of(flags)).toList());
        assertTrue(Files.exists(run.file("history.edn")), run::toString);
        return run;
    }

    private static String log(BenchRun run, String node) {
        return run.text("node-logs/" + node + ".log");
    }

    /** The steps of a node without their times. */
    private static String results(BenchRun run, String node) {
        return log(run, node).replaceAll("(?m)^\\d+ ", "");
    }

    /** In units of 10 ms, because a node begins at a random time within its first millisecond. */
    private static String timeline(BenchRun run, String node) {
        return log(run, node).replaceAll("(?m)^(\\d*)\\d ", "$10 ");
    }

    @Test
    void aNodeWakesWhenAnotherOneDoesWhatItWaitsFor() throws IOException {
        writeSystem(service("server", 1, "v:/v:shared", """
                        flock:/v/a sleep:100 close  fcntl:/v/b sleep:100 close
                        mkfifo:/v/fifo sleep:100 write:/v/fifo:much sleep:100 write:/v/fifo:again
                        accept:/v/socket read  sleep:100 write:/v/new:x rename:/v/new:/v/done
                        sleep:100 post:/v/semaphore pause"""), service("client", 1, "v:/w:shared", """
                        sleep:10 try:/w/a flock:/w/a  sleep:10 fcntl:/w/b  read:/w/fifo read:/w/fifo
                        sleep:100 connect:/w/socket sleep:50 send:much  watch:/w  wait:/w/semaphore"""));

        BenchRun run = test();

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals("""
                10 try:/w/a: EAGAIN
                100 flock:/w/a: ok
                200 fcntl:/w/b: ok
                300 read:/w/fifo: 3145727 bytes
                400 read:/w/fifo: 'again'
                500 connect:/w/socket: ok
                550 send:much: ok
                650 watch:/w: done
                750 wait:/w/semaphore: ok
                """, timeline(run, "client"));
        assertTrue(timeline(run, "server").contains("550 read: 3145727 bytes"), log(run, "server"));
        assertFalse(run.console().contains("may differ"), run::toString);
    }

    @Test
    void replicasGetALockInTurn() throws IOException {
        writeSystem(
                service("app", 3, "./missing:/v:shared", "flock:/v/lock sleep:10 close ".repeat(3) + "pause"),
                service("client", 1, "/unused", "sleep:1000"));

        BenchRun run = test();

        List<String> holders = new ArrayList<>();
        try (Stream<Path> logs = Files.list(run.file("node-logs"))) {
            for (Path log : logs.toList()) {
                Files.readAllLines(log).stream()
                        .filter(line -> line.contains("flock"))
                        .forEach(line ->
                                holders.add(Integer.parseInt(line.split(" ", 2)[0]) / 10 + " " + log.getFileName()));
            }
        }
        holders.sort(Comparator.naturalOrder());
        assertEquals(9, holders.size(), holders::toString);
        for (int i = 0; i < holders.size(); i++) {
            assertEquals(i + holders.get(i % 3).substring(1), holders.get(i), holders::toString);
        }
        assertFalse(Files.exists(directory.resolve("missing")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "power-failure"})
    void aFaultReleasesTheLocksOfItsNodeAndLosesNoSharedFile(String fault) throws IOException {
        writeSystem(
                service("holder", 1, "v:/v:shared", "flock:/v/lock write:/v/unsynced:x pause"),
                service("client", 1, "v:/v:shared", "sleep:10 flock:/v/lock read:/v/unsynced sleep:3000"));

        BenchRun run = testWithFaultOfHolder(fault);

        assertEquals("flock:/v/lock: ok\nread:/v/unsynced: 'x'\n", results(run, "client"));
        assertClientWentOnAtFirstKill(run);
        assertEquals(!fault.equals("kill"), run.console().contains("kept a file in a shared volume"), run::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "power-failure"})
    void aRobustMutexNoticesThatAFaultHasEndedItsOwner(String fault) throws IOException {
        writeSystem(
                service("holder", 1, "v:/v:shared", "sleep:5 new-mutex:/v/mutex pause"),
                service("client", 1, "v:/v:shared", "sleep:10 mutex:/v/mutex sleep:3000"));

        BenchRun run = testWithFaultOfHolder(fault);

        assertEquals("mutex:/v/mutex: EOWNERDEAD\n", results(run, "client"));
        assertClientWentOnAtFirstKill(run);
    }

    private BenchRun testWithFaultOfHolder(String fault) {
        return test(
                "--nemesis",
                fault,
                "--nemesis-targets",
                fault + ": holder",
                "--nemesis-interval",
                "1",
                "--time-limit",
                "5");
    }

    private static void assertClientWentOnAtFirstKill(BenchRun run) {
        Op first = run.history().ops().stream()
                .filter(op -> String.valueOf(op.value()).contains("killed"))
                .findFirst()
                .orElseThrow();
        assertEquals(
                first.timeNanos() / 1e6, Double.parseDouble(log(run, "client").split(" ", 2)[0]), 3);
    }

    @Test
    void timesAndInodesAreTheSameForEachNodeAndInEachRun() throws IOException {
        String looks = " stat:/v/old stat:/v/new stat:/v/directory stat:/v list:/v ";
        writeSystem(
                service("early", 1, "v:/v:shared", """
                        write:/v/old:x write:/v/gone:x stat:/v/gone sleep:200 unlink:/v/gone write:/v/new:x
                        sleep:100 mkdir:/v/directory sleep:100 write:/v/old:x sleep:5000""" + looks + "pause"),
                service("client", 1, "v:/v:shared,ro", "sleep:100 stat:/v/gone sleep:2000" + looks + "sleep:5000"));

        BenchRun run = test();
        String seen = results(run, "client");

        assertEquals(seen, results(run, "early").replaceAll("(?m)^(write|unlink|mkdir).*\n", ""));
        List<String[]> files =
                seen.lines().limit(5).map(line -> line.split(" ", -1)).toList();
        assertEquals(
                List.of(0, 40, 20, 30, 30),
                files.stream().map(file -> Integer.parseInt(file[4]) / 10).toList());
        assertNotEquals(files.get(0)[2], files.get(2)[2]);
        assertEquals(seen, results(test(), "client"));
    }

    @Test
    void servicesSeeOneCopyOfTheUsersFiles() throws IOException {
        writeSystem(
                service("writer", 1, "./data:/data", "write:/data/part/file:+ write:/data/a:hello pause"),
                service("client", 1, "./data:/data ./data/part/file:/file:ro .:/project:ro", """
                        sleep:10 read:/data/a read:/file write:/file:x read:/project/data/a
                        rename:/data/part:/data/moved read:/data/moved/file"""));

        assertEquals("""
                read:/data/a: 'hello'
                read:/file: 'user+'
                write:/file:x: EROFS
                read:/project/data/a: 'hello'
                rename:/data/part:/data/moved: ok
                read:/data/moved/file: 'user+'
                """, results(test(), "client"));
        assertEquals("user", Files.readString(directory.resolve("data/part/file")));
        assertFalse(Files.exists(directory.resolve("data/a")));
    }

    @Test
    void oneVolumeCanHaveSeveralTargetsAndTheImageFillsIt() throws IOException {
        writeSystem(
                service(
                        "other",
                        1,
                        "full:/seed:shared empty:/seed/in:shared,nocopy private:/private",
                        "write:/private/a:x pause"),
                service(
                        "client",
                        1,
                        "own:/a:shared own:/b:shared,ro own:/c:shared,subpath=part full:/full:shared"
                                + " empty:/seed:shared,nocopy private:/private /memory:tmpfs",
                        """
                        sleep:10 write:/a/part/file:x read:/b/part/file read:/c/file write:/b/file:x
                        read:/full/file read:/seed/file read:/private/a write:/memory/file:x"""));

        assertEquals("""
                write:/a/part/file:x: ok
                read:/b/part/file: 'x'
                read:/c/file: 'x'
                write:/b/file:x: EROFS
                read:/full/file: 'image'
                read:/seed/file: ENOENT
                read:/private/a: ENOENT
                write:/memory/file:x: ok
                """, results(test(), "client"));
    }

    @Test
    void anOrdinaryUserCanChangeAMountedFileOfAnotherOwner() throws IOException, InterruptedException {
        boolean isRoot = FileTree.ownIds().startsWith("0:");
        // An ordinary user cannot create such a file, but has the compiler's headers.
        Path source = isRoot ? directory.resolve("data/part") : Path.of("/usr/include/arpa");
        String file = isRoot ? "file" : "inet.h";
        writeSystem(service("client", 1, source + ":/data", "write:/data/" + file + ":x unlink:/data/" + file));
        String before = Files.readString(source.resolve(file));

        BenchRun run = isRoot ? testAsNobody() : test();

        assertEquals("write:/data/" + file + ":x: ok\nunlink:/data/" + file + ": ok\n", results(run, "client"));
        assertEquals(before, Files.readString(source.resolve(file)));
    }

    private BenchRun testAsNobody() throws IOException, InterruptedException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.copy(Path.of("target/bench.jar"), directory.resolve("bench.jar"));
        Path tracer = Files.copy(TracerProgram.ours().file(), directory.resolve("virtual-time"));
        List<String> command = new ArrayList<>(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        command.addAll(List.of("env", "-i", "PATH=/usr/bin:/bin", "HOME=" + directory));
        command.addAll(List.of(System.getProperty("java.home") + "/bin/java", "-Dglomers.tracer=" + tracer));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", "bench.jar"));
        command.addAll(TEST);
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String console = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(Bench.VALID, process.waitFor(), console);
        return new BenchRun(Bench.VALID, console, directory);
    }
}
