package dev.glomers.bench;

import dev.glomers.bench.cli.Bench;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnPath;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command line of the bench, run in this JVM, and what came of it.
 *
 * @param exitCode as the bench gave it
 * @param console what it printed
 * @param directory where it ran
 */
public record BenchRun(int exitCode, String console, Path directory) {
    private static final Keyword ERROR = Keyword.of("error");
    private static final Pattern SLOW_INIT = Pattern.compile("Node \\S+ took \\S+ s to answer init; above 10 s");

    /** Runs {@code bench} with these arguments, separated by blanks. Those in the path of this project separate nothing. */
    public static BenchRun of(Path directory, String commandLine) {
        String project = Path.of("..").toAbsolutePath().normalize().toString();
        String[] words = commandLine.replace(project, "\0").trim().split("\\s+", -1);
        return of(
                directory,
                Stream.of(words).map(word -> word.replace("\0", project)).toList());
    }

    /** Runs {@code bench} with these arguments. */
    public static BenchRun of(Path directory, List<String> arguments) {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        int exitCode = Bench.run(
                new ArrayList<>(arguments), directory, new PrintStream(console, true, StandardCharsets.UTF_8));
        return new BenchRun(exitCode, console.toString(StandardCharsets.UTF_8), directory);
    }

    /** A file of the store directory that was made last. */
    public Path file(String name) {
        return directory.resolve("store/latest").resolve(name);
    }

    /** Its text. */
    public String text(String name) {
        try {
            return Files.readString(file(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What results.edn says. */
    public Map<?, ?> results() {
        return (Map<?, ?>) Objects.requireNonNull(Edn.read(text("results.edn")));
    }

    /** A part of results.edn, as EDN. */
    public String result(Object... path) {
        return Edn.write(EdnPath.at(results(), path));
    }

    /** How the clients' ops ended. */
    List<Op> completions() {
        return history().clientOps().filter(op -> op.type() != OpType.INVOKE).toList();
    }

    static @Nullable Object error(Op op) {
        return op.extra().get(ERROR);
    }

    /** What history.edn says. */
    public History history() {
        try {
            return HistoryFile.read(file("history.edn"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is told as it happens, a line each; in the end comes why the test broke off, if it did. */
    public Stream<String> told() {
        return console.lines().dropWhile(line -> line.startsWith("bench ")).filter(line -> !isOfTheMachine(line));
    }

    /** The warnings of results.edn. */
    public List<String> warnings() {
        List<?> all = (List<?>) Objects.requireNonNull(EdnPath.at(results(), "bench", "warnings"));
        return all.stream()
                .map(String::valueOf)
                .filter(warning -> !isOfTheMachine(warning))
                .toList();
    }

    /** What a busy machine does to a test, and the node does not. */
    private static boolean isOfTheMachine(String line) {
        return line.contains("the machine was busy with other things")
                || SLOW_INIT.matcher(line).find();
    }

    /** For the message of a failed assertion: how to do it again. */
    @Override
    public String toString() {
        return "exit code " + exitCode + " in " + directory + "\n" + console;
    }
}
