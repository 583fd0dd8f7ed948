package dev.glomers.runner.run;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InputFilesTest {
    @TempDir
    private Path folder = Path.of("");

    private Path project = Path.of("");

    @BeforeEach
    void createProject() throws IOException {
        project = folder.resolve("project");
        Files.createDirectories(project.resolve("experiments"));
    }

    private RunInputs inputsWith(String node) {
        Path file = project.resolve("experiments/echo.yaml");
        Path bundled = folder.resolve("bundled");
        ExperimentReader.ReadResult result = new ExperimentReader(new ExperimentFiles(bundled))
                .read(file, "question: Does it echo?\nworkload: echo\nnode: " + node + "\n");
        return new InputFiles(bundled, Optional.empty(), false)
                .of(((ExperimentReader.ReadResult.Accepted) result).experiment(), false);
    }

    private static Path script(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "#!/bin/sh\n").toFile().setExecutable(true);
        return file;
    }

    private void git(String... arguments) {
        needs(Need.program("git"));
        assertTrue(Git.ask(project, arguments).isPresent());
    }

    @Test
    void theProjectOfAnExperimentInASubdirectoryHasItsNode() throws IOException {
        Files.writeString(project.resolve("pom.xml"), "<project/>");

        assertEquals(Optional.of(project), inputsWith("../").project());
    }

    @Test
    void theProjectIsTheRepositoryEvenIfNoInputIsInItsRoot() throws IOException {
        script(project.resolve("nodes/echo.sh"));
        git("init");
        git("add", ".");

        RunInputs inputs = inputsWith("../nodes/echo.sh");

        assertEquals(Optional.of(project), inputs.project());
        assertEquals(List.of(), inputs.untracked());
    }

    @Test
    void anIgnoredProgramThatNoBuildMakesIsNamed() throws IOException {
        Path node = script(project.resolve("bin/echo"));
        Files.writeString(project.resolve(".gitignore"), "bin\n");
        git("init");

        assertEquals(List.of(node), inputsWith("../bin/echo").untracked());
        assertEquals(
                List.of(),
                inputsWith("{cwd: .., command: ./bin/echo, build: make}").untracked());
    }

    @Test
    void aNodeBesideTheRepositoryDoesNotMakeTheParentTheProject() throws IOException {
        script(folder.resolve("other/echo.sh"));
        git("init");

        assertEquals(Optional.empty(), inputsWith("../../other/echo.sh").project());
    }

    @Test
    void anExperimentWithAnAbsolutePathDoesNotWorkInACopy() throws IOException {
        assertEquals(
                Optional.empty(),
                inputsWith(script(project.resolve("echo.sh")).toString()).project());
    }
}
