package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A user's repository, in which a test writes files and types commands. */
record TestProject(Path directory) {
    static TestProject in(Path directory) throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Files.createDirectories(directory.resolve(".git"));
        return new TestProject(directory);
    }

    /** Runs a line in which {@code @} stands for the directory, and returns all that it has printed. */
    String glomers(int exitCode, String line) {
        List<String> words = Stream.of((line + " --results @/results").split(" ", -1))
                .map(word -> word.replace("@", directory.toString()))
                .toList();
        // A command has to find the secrets by itself, as in a process of its own.
        Secrets.clear();
        Printed printed = Printed.by(words);
        Secrets.clear();
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed.out() + printed.err();
    }

    void write(String name, String text) throws IOException {
        assertTrue(Files.writeString(directory.resolve(name), text).toFile().setExecutable(text.startsWith("#!")));
    }

    String read(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    void replace(String name, String pattern, String replacement) throws IOException {
        String text = read(name);
        assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
        write(name, text.replaceAll(pattern, replacement));
    }

    /** The relative paths of the files that match. */
    List<String> files(String glob) throws IOException {
        PathMatcher matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile)
                    .map(directory::relativize)
                    .filter(matcher::matches)
                    .map(Path::toString)
                    .sorted()
                    .toList();
        }
    }
}
