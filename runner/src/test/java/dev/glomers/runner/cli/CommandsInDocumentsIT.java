package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.glomers.bench.cli.Bench;
import dev.glomers.runner.DocumentedCommands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays each block of commands in the documents, in a folder where our launchers only note what they are given. The
 * real command lines then read that; a test of a program of ours is played, for a second.
 */
final class CommandsInDocumentsIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    /** What may be left out. */
    private static final Pattern OPTIONAL = Pattern.compile("\\[[^\\[\\]]*]");

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void putLaunchersThatOnlyNoteWhatTheyAreGiven() throws IOException {
        String note = "printf '%s\\0' \"$(basename \"$0\")\" \"$@\" '' >> \"$NOTED\"";
        for (String launcher : List.of("glomers", "bin/glomers", "bench/bin/bench", "bin/bench", "bin/maelstrom")) {
            script(launcher, note);
        }
        Files.createSymbolicLink(folder.resolve("experiments"), PROJECT.resolve("experiments"));
        for (String scripts : List.of("bench/bin", "measurements", "node/bin", "runner/bin", ".ci")) {
            try (Stream<Path> files = Files.list(PROJECT.resolve(scripts))) {
                for (Path file : files.filter(Files::isRegularFile)
                        .filter(Files::isExecutable)
                        .toList()) {
                    Path stub = folder.resolve(PROJECT.relativize(file));
                    if (!Files.exists(stub)) {
                        script(PROJECT.relativize(file).toString(), "exit 0");
                    }
                }
            }
        }
        script("bin/chmod", "exit 0");
        script("mvnw", "exit 0");
        script("bin/mvn", "exit 0");
        for (String tool : List.of("basename", "cat", "date")) {
            script("bin/" + tool, "PATH=/usr/bin:/bin exec " + tool + " \"$@\"");
        }
    }

    private void script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @TestFactory
    Stream<DynamicTest> eachCommandIsOneThatItsProgramTakes() throws IOException {
        List<DocumentedCommands> blocks = DocumentedCommands.all().stream()
                .filter(block -> block.whyNotRun().isEmpty())
                .toList();
        assertTrue(blocks.size() > 20, () -> blocks.size() + " blocks");
        return blocks.stream().map(block -> dynamicTest(block.location(), () -> play(block.script())));
    }

    private void play(String block) throws IOException, InterruptedException {
        Path noted = Files.writeString(folder.resolve("noted"), "");
        Path said = folder.resolve("said");
        String script = OPTIONAL.matcher(block).replaceAll("");
        ProcessBuilder bash = new ProcessBuilder("/bin/bash", "--noprofile", "--norc", "-e", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        bash.environment().put("PATH", folder.resolve("bin").toString());
        bash.environment().put("NOTED", noted.toString());
        int exitCode = bash.start().waitFor();
        assertEquals(0, exitCode, () -> read(said) + "; what can't be run here stands behind <!-- not run: WHY -->");

        List<String> words = new ArrayList<>();
        for (String word : read(noted).split("\0", -1)) {
            if (word.isEmpty() && !words.isEmpty()) {
                readByItsProgram(words.get(0), List.copyOf(words.subList(1, words.size())));
                words.clear();
            } else {
                words.add(word);
            }
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private void readByItsProgram(String program, List<String> arguments) {
        if (program.equals("glomers")) {
            PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
            Main.commandLine(nowhere, nowhere).parseArgs(arguments.toArray(String[]::new));
            return;
        }
        List<String> line = new ArrayList<>(arguments);
        boolean isPlayed = line.get(0).equals("test") && line.contains("--program");
        int end = line.contains("--") ? line.indexOf("--") : line.size();
        line.addAll(end, isPlayed ? List.of("--time-limit", "1") : List.of("--help"));
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        int exitCode = Bench.run(line, folder, new PrintStream(console, true, StandardCharsets.UTF_8));
        assertNotEquals(Bench.BAD_ARGUMENTS, exitCode, () -> console.toString(StandardCharsets.UTF_8));
    }
}
