package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.process.cache.StartupCache;
import dev.glomers.bench.process.volume.StepsImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests begin with the cached files of a first boot, unless that would change what they mean. */
class FirstBootIT {
    private static final String FROM_CACHE = "The services begin with the files of their first boot";
    private static final String ONE_SHOT = ", ready: {exits: true}";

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
        Files.writeString(Files.createDirectory(directory.resolve("conf")).resolve("setting"), "one");
    }

    @AfterEach
    void removeEntries() throws IOException {
        for (Path entry : entries()) {
            StartupCache.usable().remove(entry);
        }
    }

    /** Finds this test's entries by the step with which {@code db} begins. */
    private List<Path> entries() throws IOException {
        List<Path> own = new ArrayList<>();
        for (Path entry : StartupCache.usable().entries()) {
            Path log = entry.resolve("files/logs/db");
            if (Files.exists(log) && Files.readString(log).contains(directory.toString())) {
                own.add(entry);
            }
        }
        return own;
    }

    private static String service(String name, String steps, String moreKeys) {
        return "  " + name + ": {image: steps.tar, volumes: [/data, \"v:/v:shared\", \"./conf:/conf\"], command: [\""
                + steps.replace(" ", "\", \"") + "\"]" + moreKeys + "}\n";
    }

    private void writeSystem(String db, String setup, String client) throws IOException {
        Files.writeString(
                directory.resolve("system.yaml"),
                "workload: {client: client}\nservices:\n" + service("db", "stat:" + directory + " " + db, "") + setup
                        + service("client", client, ""));
    }

    private BenchRun test(int seed, String... flags) {
        Stream<String> test = Stream.of("test", "-w", "system.yaml", "--bin", "system.yaml", "--seed", "" + seed);
        return BenchRun.of(directory, Stream.concat(test, Stream.of(flags)).toList());
    }

    private static String log(BenchRun run, String node) {
        return run.text("node-logs/" + node + ".log");
    }

    private static String all(BenchRun run) {
        return run.text("history.edn") + log(run, "db") + log(run, "setup") + log(run, "client");
    }

    @Test
    void laterTestsBeginWithAllFilesOfTheFirstBootAndHaveTheSameHistory() throws IOException {
        writeSystem(
                "list:/seed read:/data/a read:/layer stat:/data/a unlink:/seed/file rmdir:/seed mkdir:/seed write:/layer:x"
                        + " write:/data/a:x stat:/bin/a unlink:/bin/a unlink:/bin/b pause",
                service("setup", "write:/v/rows:x write:/conf/setting:+", ONE_SHOT),
                "read:/v/rows read:/conf/setting stat:/v/rows");

        BenchRun cold = test(1);
        String history = all(cold);
        List<Path> entries = entries();
        Object written = Files.getAttribute(entries.get(0).resolve("manifest"), "unix:ctime");

        assertTrue(cold.text("jepsen.log").contains(FROM_CACHE), cold.text("jepsen.log"));
        String secondBoot = log(cold, "db").split("The test begins with its files", -1)[1];
        for (String step : List.of(
                "list:/seed: \n",
                "read:/data/a: 'x'",
                "read:/layer: 'x'",
                "stat:/bin/a: ENOENT",
                "unlink:/bin/b: ENOENT",
                " of 0\n")) {
            assertTrue(secondBoot.contains(step), secondBoot);
        }
        assertTrue(
                log(cold, "client").matches("(?s)\\d{5} read:/v/rows: 'x'\n.*setting: 'one\\+'.*"),
                log(cold, "client"));
        assertTrue(test(2, "--latency", "3").text("jepsen.log").contains(FROM_CACHE));
        assertEquals(history, all(test(1)));
        assertEquals(entries, entries());
        assertEquals(written, Files.getAttribute(entries.get(0).resolve("manifest"), "unix:ctime"));
        assertEquals("one", Files.readString(directory.resolve("conf/setting")));
    }

    @Test
    void aChangeOfAMountedFileIsSeenEvenIfItsSizeAndTimeStay() throws IOException {
        writeSystem("pause", service("setup", "read:/conf/setting", ONE_SHOT), "sleep:1");
        assertTrue(log(test(1), "setup").contains("'one'"));

        rewrite(directory.resolve("conf/setting"), "two");

        assertTrue(log(test(1), "setup").contains("'two'"));
    }

    @Test
    void aChangeOfAnyFileThatAProgramOfThisMachineHasReadIsSeen() throws IOException {
        Files.writeString(directory.resolve("setup.sh"), "cat $(cat name) >&2; [ ! -e new ] || echo new >&2");
        Files.writeString(directory.resolve("name"), "data");
        Files.writeString(directory.resolve("data"), "one\n");
        writeSystem(
                "pause",
                service("migrate", "sleep:1", ONE_SHOT) + "  setup: {command: [sh, setup.sh]" + ONE_SHOT + "}\n",
                "sleep:1");
        BenchRun first = test(1);
        assertTrue(first.text("jepsen.log").contains(FROM_CACHE), first.text("jepsen.log"));
        Path manifest = entries().get(0).resolve("manifest");
        FileTime written = Files.getLastModifiedTime(manifest);

        Files.writeString(directory.resolve("output"), "unrelated");
        assertTrue(log(test(1), "setup").startsWith("one\n"));
        assertEquals(written, Files.getLastModifiedTime(manifest));

        rewrite(directory.resolve("data"), "two\n");
        assertTrue(log(test(1), "setup").startsWith("two\n"));
        assertNotEquals(written, Files.getLastModifiedTime(manifest));

        Files.createFile(directory.resolve("new"));
        assertTrue(log(test(1), "setup").startsWith("two\nnew\n"));
    }

    private static void rewrite(Path file, String text) throws IOException {
        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.writeString(file, text), time);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mkdir:/data/once exit-if-failed pause |                    | in a second boot, db
            mkdir:/data/once exit-if-failed pause | ', restart: always' | in a second boot, db did not keep running
            serve read write:/data/app.log:x pause |                    | db may keep only in memory what setup has sent it
            write:/data/job.lock:x pause |                    | db did not stop cleanly, and may have left the lock job.lock
            mkdir:/lock pause |                    | db did not stop cleanly, and may have left the lock lock
            write:/v/db.pid:1 pause |                    | db did not stop cleanly, and may have left the lock db.pid
            """)
    void aSystemThatARestartWouldChangeBootsInEachTest(String db, String moreKeys, String reason) throws IOException {
        String setup = db.startsWith("serve") ? "sleep:100 call send:row" : "sleep:1";
        writeSystem(db, service("setup", setup, ONE_SHOT), "sleep:1");
        Path system = directory.resolve("system.yaml");
        Files.writeString(
                system,
                Files.readString(system).replaceFirst("]}\n", "]" + (moreKeys == null ? "" : moreKeys) + "}\n"));

        BenchRun run = test(1);
        String history = all(run);

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(
                run.text("jepsen.log").contains("boots anew in each test, because " + reason), run.text("jepsen.log"));
        assertEquals(history, all(test(1, "--first-boot")));
    }

    @Test
    void aFailureAfterTheStartDoesNotPointToTheFirstBoot() throws IOException {
        writeSystem("pause", service("setup", "write:/v/rows:x", ONE_SHOT), "sleep:100 read:/missing exit-if-failed");

        BenchRun run = test(1);

        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(run.text("jepsen.log").contains(FROM_CACHE), run::toString);
        assertFalse(run.console().contains("first-boot"), run::toString);
    }

    @Test
    void locksOfTheUserAndOfCommandsThatHaveFinishedAreNotStale() throws IOException {
        Files.createFile(directory.resolve("conf/yarn.lock"));
        writeSystem("pause", service("setup", "flock:/data/setup.lock", ONE_SHOT), "sleep:1");

        String log = test(1).text("jepsen.log");

        assertTrue(log.contains(FROM_CACHE), log);
    }

    @Test
    void theOptionAndFaultsOfTheDiskKeepTheFirstBootInTheTest() throws IOException {
        writeSystem(
                "serve read write:/data/rows:x pause",
                service("setup", "sleep:100 call send:row", ONE_SHOT),
                "sleep:1");

        assertFalse(test(1, "--first-boot").text("jepsen.log").contains(FROM_CACHE));
        assertFalse(test(1, "--nemesis", "power-failure").text("jepsen.log").contains(FROM_CACHE));
        assertEquals(List.of(), entries());
    }
}
