package dev.glomers.bench.input.compat;

import dev.glomers.bench.plan.Launch;
import dev.glomers.checkers.text.WordTable;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of {@code experiments/hunts} by the paths that they had in earlier releases. Stored plans and scenarios
 * have these paths. A file that exists is never replaced by another.
 */
public final class MovedExamples {
    private static final Map<String, String> NEW_PATHS = WordTable.read(MovedExamples.class, "moved-examples.txt");
    private static final String MODULE_PATH = "PYTHONPATH";

    private MovedExamples() {}

    /** The absolute path that the file has now. Empty if it exists, or is not one of the moved examples. */
    public static Optional<Path> find(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        if (Files.exists(whole)) {
            return Optional.empty();
        }
        // Up to 1.7, the directories of hunts were directly below experiments.
        Optional<Path> regrouped = ancestor(whole, "experiments")
                .map(experiments -> experiments.resolve("hunts").resolve(experiments.relativize(whole)));
        return Stream.of(regrouped, renamed(whole), regrouped.flatMap(MovedExamples::renamed))
                .flatMap(Optional::stream)
                .filter(Files::exists)
                .findFirst();
    }

    /** The path that the table has for a file of the directory {@code servers}. */
    private static Optional<Path> renamed(Path file) {
        return ancestor(file, "servers")
                .flatMap(servers -> Optional.ofNullable(
                                NEW_PATHS.get(servers.relativize(file).toString()))
                        .map(servers::resolve));
    }

    private static Optional<Path> ancestor(Path file, String name) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                .filter(directory -> directory.endsWith(name))
                .findFirst();
    }

    /** The path that a file has now, if the word is its path from this directory and the file has moved. Otherwise the word. */
    public static String current(String word, Path directory) {
        return findFrom(directory, word).map(Path::toString).orElse(word);
    }

    /** The launch with the current paths of its program, its script and its Python modules. */
    public static Launch.AsProcess current(Launch.AsProcess process) {
        if (process.container().isPresent()) {
            return process;
        }
        Path base = process.directory().orElse(process.namedIn());
        SortedMap<String, String> environment = new TreeMap<>(process.environment());
        environment.computeIfPresent(
                MODULE_PATH,
                (name, path) -> Stream.of(path.split(":", -1))
                        .map(entry -> directoryOfModules(entry, base))
                        .collect(Collectors.joining(":")));
        Optional<Path> movedDirectory = process.directory().flatMap(MovedExamples::find);
        // The only directory in the table had its own copy of the function library.
        if (movedDirectory.isPresent()
                && process.directory().flatMap(MovedExamples::renamed).isPresent()) {
            environment.putIfAbsent(MODULE_PATH, "../python");
        }
        return new Launch.AsProcess(
                find(process.executable()).orElse(process.program()),
                process.arguments().stream().map(word -> current(word, base)).toList(),
                movedDirectory.or(process::directory),
                environment,
                process.namedIn(),
                process.user(),
                process.container(),
                process.supervision());
    }

    private static String directoryOfModules(String entry, Path base) {
        return findFrom(base, entry + "/adapter.py")
                .map(Path::getParent)
                .map(Path::toString)
                .orElseGet(() -> current(entry, base));
    }

    private static Optional<Path> findFrom(Path directory, String word) {
        try {
            return find(directory.resolve(word));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
