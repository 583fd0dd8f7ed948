package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that are no experiment, by mistake. */
final class UnreadableFileTest {
    @TempDir
    private Path folder = Path.of("");

    /** The first lines of what is said, without the folder. */
    private String said(Path file) {
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(file);
        return assertInstanceOf(ReadResult.Rejected.class, result).problems().stream()
                .map(this::firstLine)
                .collect(Collectors.joining("\n"));
    }

    private String firstLine(Problem problem) {
        return problem.toString().lines().findFirst().orElse("").replace(folder + "/", "");
    }

    @Test
    void aFolderIsReportedWithTheExperimentsInIt() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        assertEquals("empty: found a directory; name a file", said(empty));
        Path full = Files.createDirectory(folder.resolve("full"));
        for (String name : new String[] {"d.yaml", "b.yaml", "a.yml", "c.yaml", "e.txt"}) {
            Files.writeString(full.resolve(name), "");
        }
        assertEquals(
                "full: found a directory; name a file in it: full/a.yml, full/b.yaml, full/c.yaml, ...", said(full));
    }

    @Test
    void binaryFilesAndOtherEncodingsAreReported() throws IOException {
        Path jar = Files.write(folder.resolve("node.jar"), new byte[] {'P', 'K', 3, 4, 0, 8});
        assertEquals(
                "node.jar:1:3: found the character U+0003, which a text file cannot contain; is this the file that you mean?",
                said(jar));
        Path latin = Files.write(
                folder.resolve("latin.yaml"), "question: an \u00e4hnlich?".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(
                "latin.yaml:1:14: found bytes in another encoding, such as Windows-1252 or UTF-16; save it as UTF-8",
                said(latin));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, \ufeff", "UTF-16LE, \ufeff", "UTF-16BE, \ufeff"})
    void anExperimentCanBeSavedAsAnyUnicodeWithWindowsLineEndings(String encoding, String mark) throws IOException {
        String text = mark + "question: \u00e4\u738b?\r\nworkload: echo\r\nnode: echo\r\n";
        Path file = Files.write(folder.resolve("x.yaml"), text.getBytes(Charset.forName(encoding)));
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(file);
        assertEquals(
                "\u00e4\u738b?",
                assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                        .experiment()
                        .question());
    }

    @Test
    void spacesOfAWebPageAreSpaces() throws IOException {
        Path file = Files.writeString(
                folder.resolve("x.yaml"),
                "question:\u00a0Caf\u00e9\u00a01?\u200b\nworkload: echo\u3000\n\u200bnode:\u00a0echo\noptions:\n\u00a0\u00a0rate: 5\n");
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(file);
        assertEquals(
                "Caf\u00e9\u00a01?",
                assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                        .experiment()
                        .question());
    }

    @Test
    void devicesAndPipesThatNeverEndAreReported() throws IOException, InterruptedException {
        assertEquals(
                "/dev/zero: found more than 4000000 bytes; is this the file that you mean?",
                said(Path.of("/dev/zero")));
        Path pipe = folder.resolve("pipe.yaml");
        assumeTrue(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() == 0);
        assertEquals("pipe.yaml: found a pipe or a device, not a file; is this the file that you mean?", said(pipe));
    }

    @Test
    void aFolderWithoutPermissionIsReported() throws IOException {
        Path closed = Files.createDirectory(folder.resolve("closed"));
        Path file = Files.writeString(closed.resolve("x.yaml"), "");
        assertTrue(closed.toFile().setExecutable(false));
        try {
            assumeFalse(Files.isExecutable(closed), "root may enter every folder");
            assertEquals(
                    "closed/x.yaml: found a directory that you may not enter; allow it with chmod +x closed",
                    said(file));
        } finally {
            assertTrue(closed.toFile().setExecutable(true));
        }
    }

    @Test
    void missingPermissionsAndOtherErrorsAreReported() {
        Path file = folder.resolve("x.yaml");
        assertEquals(
                "x.yaml: found a file that you may not read; allow it with chmod +r x.yaml",
                firstLine(ExperimentFiles.unreadable(file, new AccessDeniedException(file.toString()))));
        assertEquals(
                "x.yaml: found a file that can't be read; the system says: Input/output error",
                firstLine(ExperimentFiles.unreadable(file, new FileSystemException(null, null, "Input/output error"))));
    }

    @Test
    void aFileNameThatCantBeAFolderIsReported() throws IOException {
        Path file = Files.writeString(folder.resolve("my trial.yaml"), "question: a?\nworkload: echo\nnode: echo\n");
        assertEquals(
                "my trial.yaml: found the file name \"my trial.yaml\"; rename it, for example to my-trial.yaml:"
                        + " results are kept in a directory of that name",
                said(file));
    }
}
