package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.os.ProcessFamily;
import dev.glomers.bench.process.os.ProcessOwner;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.engine.EmbeddedEngine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code clean}, as it is typed. Containers that were left are in DockerEngineIT. */
final class CleanCommandTest {
    private static final int TRIALS = 20;

    @TempDir
    private Path folder = Path.of("");

    /** Starts a process that outlives it, says which, and waits to be killed. */
    public static final class Victim {
        private Victim() {}

        /** The program. */
        public static void main(String[] arguments) throws IOException, InterruptedException {
            ProcessFamily family = ProcessFamily.start(new ProcessBuilder("sleep", "1000"));
            System.out.println(family.root().pid());
            System.out.flush();
            Thread.sleep(Duration.ofMinutes(1).toMillis());
        }
    }

    private Archive archive() {
        return Archive.open(folder.resolve("results"));
    }

    private String clean(String... more) {
        List<String> line =
                new ArrayList<>(List.of("clean", "--results=" + archive().folder()));
        line.addAll(List.of(more));
        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(new PrintWriter(out, true), new PrintWriter(out, true))
                .execute(line.toArray(String[]::new));
        assertEquals(0, exitCode, out::toString);
        return out.toString();
    }

    private static boolean isAlive(long pid) throws IOException {
        Path stat = Path.of("/proc/" + pid + "/stat");
        return Files.exists(stat) && !Files.readString(stat).contains(") Z ");
    }

    /** The id of a process whose owner was killed. */
    private static long orphan() throws IOException, InterruptedException {
        Process victim = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Victim.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader said =
                new BufferedReader(new InputStreamReader(victim.getInputStream(), StandardCharsets.UTF_8))) {
            return Long.parseLong(said.readLine());
        } finally {
            victim.destroyForcibly().waitFor();
        }
    }

    /** Engines of tests in other JVMs end orphans, too. Then another orphan shows whether a dry run leaves it alone. */
    @Test
    void aDryRunShowsAProcessWhoseRunnerWasKilledAndLeavesItAlone() throws Exception {
        needs(Need.LINUX);
        String shown = "";
        for (int trial = 0; trial < TRIALS; trial++) {
            long orphan = orphan();
            shown = clean("--dry-run");
            if (shown.contains("process " + orphan + ": ") && isAlive(orphan)) {
                clean();
                return;
            }
        }
        fail("No orphan was shown and survived. The last dry run said: " + shown);
    }

    /** As above, the orphan may be gone before this command finds it. */
    @Test
    void aProcessWhoseRunnerWasKilledIsEndedAndOneOfALivingRunnerIsNot() throws Exception {
        needs(Need.LINUX);
        ProcessFamily ours = ProcessFamily.start(new ProcessBuilder("sleep", "1000"));
        try {
            String done = "";
            for (int trial = 0; trial < TRIALS; trial++) {
                long orphan = orphan();
                done = clean();
                assertFalse(isAlive(orphan), done);
                assertFalse(done.contains("process " + ours.root().pid() + ": "), done);
                assertTrue(ours.root().isAlive(), "one of a living runner was ended");
                if (done.contains("process " + orphan + ": ")) {
                    return;
                }
            }
            fail("No orphan was named. The last command said: " + done);
        } finally {
            ours.end();
        }
    }

    @Test
    void theNextEngineToStartEndsWhatAKilledRunnerLeft() throws Exception {
        needs(Need.LINUX);
        long orphan = orphan();

        new EmbeddedEngine(StoreDetail.ALL).close();

        assertFalse(isAlive(orphan));
    }

    private static void age(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
    }

    @Test
    void whatAWriterThatWasKilledLeftInTheArchiveIsRemovedAndAllElseStays() throws Exception {
        Path run = SampleRuns.write(
                archive(),
                "trial",
                "Does it hold?",
                List.of(SampleCells.cell("a").expectValid()),
                1);
        Path work = Files.createDirectories(run.resolve("cells/b/.work/harness"));
        Files.writeString(work.resolve("console.txt"), "half of it");
        Path removed = Files.createDirectories(archive().folder().resolve("trial/.removed-20260101T000000Z/cells"));
        Path aside = Files.writeString(run.resolve(".cells.csv.999999999-7.tmp"), "half of it");
        Path index = Files.writeString(archive().folder().resolve(".index.html.999999999-1.tmp"), "half of it");
        Path young = Files.writeString(archive().folder().resolve(".index.html.999999999-2.tmp"), "being written");
        Path node = Files.createDirectories(run.resolve("cells/a/store/node-storage/.work"));
        Path packing = Files.writeString(run.resolve("cells/a/store/.history.edn.gz.tmp"), "half of it");
        Files.writeString(run.resolve("cells/a/store/.timeline.html.tmp"), "being written");
        age(Files.writeString(node.resolveSibling(".data.tmp"), "a node's own"));
        age(packing);
        age(aside);
        age(index);
        List<Path> before = tree(run);

        List<Path> leftovers = List.of(index, removed.getParent(), aside, packing, work.getParent());
        String shown = clean("--dry-run");
        assertTrue(shown.contains("\nWould remove "), shown);
        assertEquals(leftovers, inArchive(shown));
        assertEquals(before, tree(run));
        String done = clean();

        assertTrue(done.contains("\nRemoved "), done);
        assertEquals(leftovers, inArchive(done));
        for (Path gone : leftovers) {
            assertFalse(Files.exists(gone), gone + " is still there");
        }
        assertTrue(Files.exists(young), "another machine may still write it");
        assertTrue(Files.exists(node), "a store is the engine's");
        before.removeIf(path -> path.startsWith(run.resolve("cells/b/.work")) || leftovers.contains(path));
        assertEquals(before, tree(run));
        assertEquals(List.of(), inArchive(clean()));
    }

    @Test
    void directoriesOfTheUserAreNoLeftoversWhateverTheyAreCalled() throws Exception {
        Path run = SampleRuns.write(
                archive(),
                "trial",
                "Does it hold?",
                List.of(SampleCells.cell("a").expectValid()),
                1);
        for (String name : List.of(".work", "thesis/.work", "thesis/.removed-chapters", "thesis/1/cells/a/.work")) {
            Files.createDirectories(archive().folder().resolve(name));
        }
        Files.createDirectories(run.resolve("notes/.work"));
        Files.writeString(archive().folder().resolve("thesis/1/run.json"), "{}");
        age(Files.writeString(archive().folder().resolve("thesis/.draft.999999999-1.tmp"), "mine"));

        assertEquals(List.of(), inArchive(clean("--dry-run")));
    }

    /** What was said to be removed from this archive; others on this machine may have left something elsewhere. */
    private List<Path> inArchive(String said) {
        return said.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(folder.toString()))
                .map(line -> Path.of(line.replaceFirst(" \\(.*", "")))
                .toList();
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (var paths = Files.walk(folder)) {
            return new ArrayList<>(paths.sorted().toList());
        }
    }

    @Test
    void aRunThatIsBeingWrittenIsLeftAlone() throws Exception {
        RunWriter writer = archive().startRun(SampleRuns.manifest("trial", "?", List.of()));
        Path work = Files.createDirectories(writer.cellDirectory("a").resolve(".work"));

        String said = clean();

        assertTrue(Files.exists(work), said);
        writer.finish(Instant.now());
        assertTrue(clean().contains(".work"));
        assertFalse(Files.exists(work));
    }

    @Test
    void temporaryFilesOfAnHuntRunThatWasKilledAreRemovedAndThoseOfALivingOneAreNot() throws Exception {
        String self = ProcessOwner.self();
        Path dead = Files.createTempDirectory("glomers-explore");
        Path living = Files.createTempDirectory("glomers-explore");
        try {
            Files.writeString(dead.resolve(".owner"), self.replaceFirst("\\+\\d+", "+1"));
            Files.writeString(Files.createDirectory(dead.resolve("trial-0")).resolve("console.txt"), "half of it");
            Files.writeString(living.resolve(".owner"), self);

            clean();

            assertFalse(Files.exists(dead));
            assertTrue(Files.exists(living));
        } finally {
            Files.delete(living.resolve(".owner"));
            Files.delete(living);
        }
    }
}
