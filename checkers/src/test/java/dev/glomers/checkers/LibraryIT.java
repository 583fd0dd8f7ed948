package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of docs/application.md in a project that only has the jar of the checkers. */
class LibraryIT {
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");
    private static final Path JAR = Path.of("target", "checkers-" + System.getProperty("glomers.version") + ".jar");
    private static final Pattern PROGRAM =
            Pattern.compile("```java\n(import [^`]*?\nclass (\\w+) .*?)```\n\n```text\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path project;

    @Test
    void theJarAloneIsEnoughToCompileAgainstAndToRun() throws Exception {
        String manual = Files.readString(Path.of("../docs/application.md"));
        List<MatchResult> programs = PROGRAM.matcher(manual).results().toList();
        assertEquals(1, programs.size());
        for (MatchResult program : programs) {
            String name = program.group(2);
            Path source = Files.writeString(project.resolve(name + ".java"), program.group(1));
            assertEquals("", run("javac", "-Xlint:all", "-Werror", "-d", project.toString(), source.toString()));
            assertEquals(program.group(3), run("java", name));
        }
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
