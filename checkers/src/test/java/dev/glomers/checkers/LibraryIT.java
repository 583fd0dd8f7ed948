package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of docs/workload-file.md in a project that only has the jar of the checkers. */
class LibraryIT {
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");
    private static final Path JAR = Path.of("target", "checkers-" + System.getProperty("glomers.version") + ".jar");
    private static final Path PROGRAM = Path.of("../docs/examples/checkers/Register.java");
    private static final Pattern SHOWN_OUTPUT = Pattern.compile("(?s)Register\\.java.*?```text\n(.*?)```");

    @TempDir
    Path project;

    @Test
    void theJarAloneIsEnoughToCompileAgainstAndToRun() throws Exception {
        Matcher shown = SHOWN_OUTPUT.matcher(Files.readString(Path.of("../docs/workload-file.md")));
        assertTrue(shown.find());

        assertEquals("", run("javac", "-Xlint:all", "-Werror", "-d", project.toString(), PROGRAM.toString()));
        assertEquals(shown.group(1), run("java", "Register"));
    }

    private String run(String tool, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(JDK.resolve(tool).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("CLASSPATH", JAR.toAbsolutePath() + File.pathSeparator + project);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
