package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which file a path or a name stands for, and what is said where there is none. */
final class ExperimentFilesTest {
    private static final String EXPECTED =
            "\n    expected the path of an experiment in YAML, or the name of one that comes"
                    + "\n      with Glomers: broadcast, echo";

    @TempDir
    private Path home = Path.of("");

    private Path ours = Path.of("");
    private Path here = Path.of("");

    @BeforeEach
    void installSome() throws IOException {
        ours = Files.createDirectory(home.resolve("ours"));
        here = Files.createDirectory(home.resolve("here"));
        Files.writeString(ours.resolve("broadcast.yaml"), "ours");
        Files.writeString(ours.resolve("echo.yaml"), "ours");
        Files.writeString(ours.resolve("known-failures.yaml"), "");
    }

    private Path write(String name, String text) throws IOException {
        Path file = here.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void onlyAnUnchangedCopyCountsAsOurs() throws IOException {
        ExperimentFiles files = new ExperimentFiles(ours);

        assertTrue(files.isOurs(write("experiments/broadcast.yaml", "ours")));
        assertFalse(files.isOurs(write("experiments/echo.yaml", "changed")));
    }

    /** The file, and the doubt behind a blank; or why there is none. */
    private String found(String written) {
        ExperimentFiles files = new ExperimentFiles(ours);
        return files.find(written, here)
                .map(found ->
                        found.file() + found.warning().map(doubt -> " " + doubt).orElse(""))
                .orElseGet(() -> files.missing(written, here).toString())
                .replace(home + "/", "");
    }

    @Test
    void aNameStandsForAFileHereThenInExperimentsThenForOneOfOurs() throws IOException {
        assertEquals(List.of("broadcast", "echo"), new ExperimentFiles(ours).names());
        assertEquals("ours/broadcast.yaml", found("broadcast"));

        write("experiments/mine.yml", "");
        assertEquals("here/experiments/mine.yml", found("mine"));
        write("mine.yaml", "");
        assertEquals("here/mine.yaml", found("mine"));
    }

    @Test
    void theUsersFileWinsOverOursWithAWarningIfTheyDiffer() throws IOException {
        write("experiments/broadcast.yaml", "ours");
        assertEquals("here/experiments/broadcast.yaml", found("broadcast"));
        write("experiments/broadcast.yaml", "mine");
        assertEquals(
                "here/experiments/broadcast.yaml broadcast: found experiments/broadcast.yaml, and another experiment"
                        + " of that name that comes with Glomers; taking the first",
                found("broadcast"));
    }

    @Test
    void aNodeOrAFolderWithThatNameIsNotAnExperiment() throws IOException {
        Path node = write("broadcast", "#!/bin/sh\n");
        assertEquals("here/broadcast", found("broadcast"));
        assertEquals(true, node.toFile().setExecutable(true));
        assertEquals("ours/broadcast.yaml", found("broadcast"));
        write("echo/main.go", "");
        assertEquals("ours/echo.yaml", found("echo"));
        write("trials/a.yaml", "");
        assertEquals("here/trials", found("trials"), "whoever reads it says that it is a folder");
    }

    @Test
    void aMistypedPathIsNeverReplacedByOneOfOurs() throws IOException {
        assertEquals("broadcast.yaml: found no such file; did you mean broadcast?" + EXPECTED, found("broadcast.yaml"));
        assertEquals("./broadcast: found no such file; did you mean broadcast?" + EXPECTED, found("./broadcast"));
        write("broadcast.yml", "");
        assertEquals(
                "brodcast.yaml: found no such file; did you mean broadcast.yml?" + EXPECTED, found("brodcast.yaml"));
    }

    @Test
    void aPathInACheckoutStandsForOneOfOursWhereThereIsNoSuchFolder() throws IOException {
        assertEquals(
                "ours/broadcast.yaml experiments/broadcast.yaml: found no such file here; taking broadcast, which"
                        + " comes with Glomers",
                found("experiments/broadcast.yaml"));
        write("experiments/mine.yaml", "");
        assertEquals(
                "experiments/broadcast.yaml: found no such file; did you mean broadcast?" + EXPECTED,
                found("experiments/broadcast.yaml"));
    }

    @Test
    void peopleShortenNames() throws IOException {
        Files.writeString(ours.resolve("gossip-glomers.yaml"), "");
        for (String written : List.of("gosip-glomers", "gos", "gosip", "gossip")) {
            String said = found(written).lines().findFirst().orElse("");
            assertEquals(written + ": found no such experiment; did you mean gossip-glomers?", said);
        }
    }

    @Test
    void aMissingExperimentIsReportedWithTheOthers() throws IOException {
        assertEquals("broad: found no such experiment; did you mean broadcast?" + EXPECTED, found("broad"));
        assertEquals(
                "trial.yaml: found no such file; are you in the right directory? here has no YAML file" + EXPECTED,
                found("trial.yaml"));
        assertEquals(
                "no/trial.yaml: found no such file; there is no directory here/no" + EXPECTED, found("no/trial.yaml"));
        write("a.yaml", "");
        assertEquals("trial.yaml: found no such file; the directory has a.yaml" + EXPECTED, found("trial.yaml"));
    }
}
