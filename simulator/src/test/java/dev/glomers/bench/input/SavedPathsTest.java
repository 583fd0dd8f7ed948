package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paths that {@link PathWriter} saves and {@link PathReader} restores. */
final class SavedPathsTest {
    private Path project;
    private Path file;
    private Path elsewhere;

    @BeforeEach
    void createProject(@TempDir Path temporary) throws IOException {
        elsewhere = temporary.toRealPath();
        project = Files.createDirectories(elsewhere.resolve("my project"));
        Files.createDirectory(project.resolve(".git"));
        Files.createFile(project.resolve("node.py"));
        file = Files.createDirectories(project.resolve("tests/failures")).resolve("lost.txt");
    }

    private PathReader reader(Path of) {
        return new PathReader("lost.txt", of, elsewhere, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PROJECT/node.py | ${here}/../../node.py",
                "PROJECT | ${here}/../..",
                "--config=PROJECT/tests/failures/a.conf | --config=${here}/a.conf",
                "PROJECT/a.jar:/usr/lib/b.jar:PROJECT/tests/c.jar | ${here}/../../a.jar:/usr/lib/b.jar:${here}/../c.jar",
                "-IPROJECT/include | -I${here}/../../include",
                "PROJECT/..data | ${here}/../../..data",
                "PROJECT-2/node.py | PROJECT-2/node.py",
                "/backupPROJECT/node.py | /backupPROJECT/node.py",
                "echo ${here} $ADDRESS:80 | echo $${here} $ADDRESS:80"
            })
    void onlyTheProjectsDirectoriesAreReplacedInAnArgument(String argument, String saved) {
        String original = argument.replace("PROJECT", project.toString());
        assertEquals(saved.replace("PROJECT", project.toString()), new PathWriter(file).text(original));
        assertEquals(original, reader(file).text(new PathWriter(file).text(original)));
    }

    @Test
    void filesOutsideTheWorkTreeKeepTheirAbsolutePaths() {
        PathWriter paths = new PathWriter(file);
        assertEquals("../../node.py", paths.path(project.resolve("node.py")));
        assertEquals("./node.py", paths.path(file.resolveSibling("node.py")));
        assertEquals("/usr/bin/python3", paths.path(Path.of("/usr/bin/python3")));
        assertEquals(elsewhere + "/venv/python", paths.path(elsewhere.resolve("venv/python")));
    }

    @Test
    void aFileInTheRootDirectoryNamesOtherFilesByTheirAbsolutePaths() {
        assertEquals("/usr/bin/python3", new PathWriter(Path.of("/lost.txt")).path(Path.of("/usr/bin/python3")));
    }

    @Test
    void linksToTheProjectOrTheFileDoNotChangeThePaths() throws IOException {
        Path alias = Files.createSymbolicLink(elsewhere.resolve("alias"), project);
        Path latest = Files.createSymbolicLink(project.resolve("latest"), project.resolve("tests/failures"));
        assertEquals("../../node.py", new PathWriter(latest.resolve("lost.txt")).path(alias.resolve("node.py")));
        assertEquals(
                project.resolve("node.py"), reader(latest.resolve("lost.txt")).path("../../node.py"));
    }

    @Test
    void aFileThatWasMovedAloneFindsItsNodeAndSaysSo() {
        PathReader moved = reader(project.resolve("tests/lost.txt"));
        moved.expect(List.of("../../node.py"));
        assertEquals(project.resolve("node.py"), moved.path("../../node.py"));
        assertEquals(1, moved.notes().size());
    }

    @Test
    void aWorkingDirectoryIsRecognizedByTheFilesOfItsCommand() {
        PathReader moved = reader(project.resolve("tests/lost.txt"));
        moved.expectArguments(List.of("${here}/../..", "python3", "node.py"));
        assertEquals(project.toString(), moved.text("${here}/../.."));
    }

    @Test
    void theFileThatTheScenarioNamesWinsOverOneInTheWorkingDirectory() throws IOException {
        Files.createFile(elsewhere.resolve("node.py"));
        PathReader paths = reader(project.resolve("lost.txt"));
        paths.expect(List.of("./node.py"));
        assertEquals(project.resolve("node.py"), paths.path("./node.py"));
        assertEquals(List.of(), paths.notes());
    }
}
