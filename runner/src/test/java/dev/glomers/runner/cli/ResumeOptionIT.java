package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunManifest.Resumption;
import dev.glomers.runner.archive.RunWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code run --resume} and {@code --fresh}, from the command line. */
final class ResumeOptionIT {
    private static final String EXPERIMENT = """
        question: Does it echo?
        workload: echo
        node: echo
        options: {node-count: 1, time-limit: 1}
        matrix: {rate: [1, 2, 3]}
        """;

    @TempDir
    private Path folder;

    private Path file = Path.of("");

    @BeforeEach
    void writeExperiment() throws IOException {
        file = Files.writeString(folder.resolve("trial.yaml"), EXPERIMENT);
    }

    private Printed run(String... options) {
        List<String> line = new ArrayList<>(List.of("run"));
        line.addAll(List.of(options));
        line.addAll(List.of(file.toString(), "--engine", "simulator"));
        line.addAll(List.of("--results", archive().folder().toString()));
        return Printed.by(line);
    }

    private Archive archive() {
        return Archive.open(folder.resolve("results"));
    }

    private Path newest() {
        return archive().runs().get(0);
    }

    /** As if the run had been cut off in this cell. */
    private static void tear(Path run, String cell) throws IOException {
        Files.delete(Archive.cellFolder(run, cell).resolve("cell.json"));
    }

    @Test
    @Tag("short")
    void onlyWhatIsLeftIsRun() throws IOException {
        assertEquals(0, run().exitCode());
        Path first = newest();
        tear(first, "rate=2");
        String before = Files.readString(Archive.cellFolder(first, "rate=1").resolve("cell.json"));

        Printed said = run("--resume");

        assertEquals(0, said.exitCode(), said.err());
        assertTrue(said.out().contains("Resuming " + first + ": 2 of 3 tests are finished"), said.out());
        assertTrue(said.out().contains("[1/1] rate=2: valid"), said.out());
        assertEquals(List.of(first), archive().runs());
        Run run = Archive.read(first);
        assertTrue(run.cells().stream().allMatch(cell -> cell.status() == CellStatus.VALID), run::toString);
        assertEquals(1, run.manifest().resumptions().size());
        assertEquals(
                before, Files.readString(Archive.cellFolder(first, "rate=1").resolve("cell.json")));
    }

    @Test
    void theSameCommandResumesAnInterruptedRunAndNoFinishedOne() throws IOException {
        run();
        Path first = newest();
        tear(first, "rate=2");

        Printed again = run();

        assertTrue(again.out().contains("Resuming " + first + ": 2 of 3 tests are finished"), again::toString);
        assertEquals(List.of(first), archive().runs());
        assertEquals("", run().err());
        assertEquals(2, archive().runs().size());
    }

    @Test
    void anotherLabelOrFailFastStartsAnew() throws IOException {
        run();
        tear(newest(), "rate=2");
        run("--label=other");
        tear(newest(), "rate=2");
        run("--label=other", "--fail-fast");

        assertEquals(3, archive().runs().size());
    }

    @Test
    void aRunWithoutItsListOfTestsOpensButCannotGoOn() throws IOException {
        run();
        Path first = newest();
        Files.delete(first.resolve("store/resolved-tests.json"));
        Files.delete(first.resolve("tests.json"));

        Printed named = Printed.by("run", "--resume", first.toString(), "--repeats=2");

        assertEquals(2, named.exitCode());
        assertTrue(named.err().contains("it has no list of its tests"), named.err());
        assertEquals(2, run("--resume=" + first).exitCode());
        assertEquals(0, Printed.by("show", first.toString()).exitCode());
    }

    @Test
    void freshSaysNothing() throws IOException {
        run();
        tear(newest(), "rate=2");

        Printed said = run("--fresh");

        assertEquals("", said.err());
        assertEquals(2, archive().runs().size());
        assertEquals(2, run("--fresh", "--resume").exitCode());
    }

    @Test
    void withoutAnUnfinishedRunResumeIsAnErrorAndAutoIsNot() {
        Printed none = run("--resume");
        assertEquals(2, none.exitCode());
        assertTrue(none.err().startsWith("--resume: found no unfinished run of trial"), none.err());
        assertFalse(Files.exists(archive().folder()));

        assertEquals(0, run("--resume=auto").exitCode());
        assertEquals(0, run("--resume=auto").exitCode());
        assertEquals(2, archive().runs().size(), "a run that was finished is not gone on with");
        assertEquals(2, run("--resume").exitCode());
    }

    @Test
    void autoGoesOnWithWhatIsThere() throws IOException {
        run();
        Path first = newest();
        tear(first, "rate=2");

        assertEquals(0, run("--resume=auto").exitCode());

        assertEquals(List.of(first), archive().runs());
    }

    @Test
    void aRunThatWasKilledBeforeItsReportGetsItAndNoCellRunsAgain() throws IOException {
        run();
        Path first = newest();
        Files.delete(first.resolve("report.html"));
        // What a writer leaves that is killed before it is done with everything.
        Files.writeString(first.resolve(".writing"), "process 4711 on elsewhere");

        Printed said = run("--resume=auto");

        assertEquals(0, said.exitCode(), said.err());
        assertTrue(said.out().contains("3 of 3 tests are finished"), said.out());
        assertEquals(List.of(first), archive().runs());
        assertTrue(Files.exists(first.resolve("report.html")));
        assertFalse(Files.exists(first.resolve(".writing")));
    }

    @Test
    void aRunGoesByItsIdItsNameOrItsFolder() throws IOException {
        run();
        Path first = newest();
        String id = String.valueOf(first.getFileName());
        for (String name : List.of(id, "trial/" + id, first.toString())) {
            tear(first, "rate=2");
            assertEquals(0, run("--resume", name).exitCode(), name);
        }
        assertEquals(3, Archive.manifest(first).resumptions().size());
        Printed unknown = run("--resume", "20000101T000000Z");
        assertEquals(2, unknown.exitCode());
        assertTrue(unknown.err().contains("found \"20000101T000000Z\", which is no run in "), unknown.err());
    }

    @Test
    void whatDiffersIsNamed() throws IOException {
        run();
        Path first = newest();
        tear(first, "rate=2");

        Printed seed = run("--resume", "--seed", "7");
        assertEquals(2, seed.exitCode());
        assertTrue(seed.err().contains("seed: there 0, here 7"), seed.err());
        assertTrue(seed.err().contains("start a new run without --resume"), seed.err());
        assertTrue(run("--resume", "--only", "rate=1").err().contains("tests: there 3, here 1"));

        Files.writeString(file, EXPERIMENT + "# a thought\n");
        assertTrue(run("--resume").err().contains("the experiment's text"));
        assertEquals(List.of(first), archive().runs());
        assertEquals(List.of(), Archive.manifest(first).resumptions());
    }

    @Test
    void anotherJarIsAnotherRun() throws IOException {
        run();
        Path first = newest();
        tear(first, "rate=2");
        Path manifest = first.resolve("run.json");
        Files.writeString(
                manifest,
                Files.readString(manifest).replace("\"glomers-jar-sha256\" : \"", "\"glomers-jar-sha256\" : \"0123"));

        Printed said = run("--resume=" + first);

        assertEquals(2, said.exitCode());
        assertTrue(said.err().contains("Glomers itself has changed"), said.err());
    }

    @Test
    void aRunThatIsBeingWrittenIsNotResumedAndTheMessageSaysByWhom() throws IOException {
        run();
        Path first = newest();
        tear(first, "rate=2");
        RunManifest manifest = Archive.manifest(first);
        RunWriter holder = RunWriter.resume(first, new Resumption(manifest.start(), List.of()));

        for (String option : List.of("--resume", "--resume=auto")) {
            Printed said = run(option);
            assertEquals(3, said.exitCode(), said.out());
            String pid = Long.toString(ProcessHandle.current().pid());
            assertTrue(said.err().contains("is being written by process " + pid + " on "), said.err());
        }
        Printed beside = run();
        assertEquals(0, beside.exitCode(), beside.err());
        assertEquals("", beside.err(), "nobody is asked to go on with a run that goes on");
        holder.finish(manifest.start());
    }
}
