package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The usual linters find nothing in our scripts. Where they aren't installed, these tests are skipped. */
@Tag("long")
final class ScriptsIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern SHELL = Pattern.compile("#!.*\\b(?:ba)?sh\\s");

    private static String output(String... command) throws Exception {
        needs(Need.program(command[0]));
        Process process = new ProcessBuilder(command)
                .directory(ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? "" : output + command[0] + " ended with " + process.exitValue();
    }

    private static List<String> sources() throws Exception {
        return trackedFiles(":!*/src/test/*", ":!tracer/test/*.py");
    }

    private static List<String> trackedFiles(String... pathspecs) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "ls-files", "-z", "--"));
        command.addAll(List.of(pathspecs));
        needs(Need.CLONE);
        Process git = new ProcessBuilder(command)
                .directory(ROOT.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String files = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, git.waitFor());
        return Stream.of(files.split("\0")).toList();
    }

    @Test
    void aCloneByGitForWindowsHasTheSameFiles() throws Exception {
        List<String> links = trackedFiles().stream()
                .filter(file -> Files.isSymbolicLink(ROOT.resolve(file)))
                .toList();

        assertEquals(List.of(), links, "Git for Windows turns links into text files");
        assertEquals(trackedFiles(), trackedFiles(":(attr:eol=lf)"), "it changes all other line ends");
    }

    private static boolean isShellScript(String file) {
        try (InputStream in = Files.newInputStream(ROOT.resolve(file))) {
            return SHELL.matcher(new String(in.readNBytes(40), StandardCharsets.ISO_8859_1))
                    .lookingAt();
        } catch (IOException e) {
            return false; // git still lists it, but it is gone
        }
    }

    private static void assertClean(List<String> linter, List<String> files) throws Exception {
        assertFalse(files.isEmpty());
        List<String> command = new ArrayList<>(linter);
        command.addAll(files);
        assertEquals("", output(command.toArray(String[]::new)));
    }

    @Test
    void shellcheckFindsNothingInTheShellScripts() throws Exception {
        assertClean(
                List.of("shellcheck", "-x", "--severity=warning"),
                sources().stream().filter(ScriptsIT::isShellScript).toList());
    }

    @Test
    void flake8FindsNothingInAnyPythonFile() throws Exception {
        assertClean(List.of("flake8", "--max-line-length=140"), trackedFiles("*.py"));
    }

    @Test
    void mypyFindsNothingInThePythonSources() throws Exception {
        assertClean(
                List.of(
                        "mypy",
                        "--strict",
                        "--no-warn-return-any", // JSON is anything
                        "--ignore-missing-imports",
                        "--no-namespace-packages", // or a directory such as finds/redis passes for the library
                        "--scripts-are-modules",
                        "--cache-dir=/dev/null"),
                sources().stream()
                        // mypy refuses two modules of one name, and the examples have copies of the library.
                        .filter(file -> file.endsWith(".py") && !file.matches("experiments/.*/glomers.py"))
                        .toList());
    }
}
