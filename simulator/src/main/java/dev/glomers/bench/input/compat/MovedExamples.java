package dev.glomers.bench.input.compat;

import dev.glomers.bench.plan.Launch;
import dev.glomers.checkers.text.WordTable;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the files of {@code experiments/servers} by the paths that they had in earlier releases. Users have these paths in
 * their commands, experiments, scenarios and stored plans. A file that exists is never replaced by another.
 */
public final class MovedExamples {
    private static final Map<String, String> NEW_PATHS = WordTable.read(MovedExamples.class, "moved-examples.txt");
    private static final String DIRECTORY = "servers";
    private static final String MODULE_PATH = "PYTHONPATH";

    private MovedExamples() {}

    /** The absolute path that the file has now. Empty if it exists, or is not one of the moved examples. */
    public static Optional<Path> find(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        Path servers = whole.getParent();
        while (servers != null && !servers.endsWith(DIRECTORY)) {
            servers = servers.getParent();
        }
        if (servers == null || Files.exists(whole)) {
            return Optional.empty();
        }
        return Optional.ofNullable(NEW_PATHS.get(servers.relativize(whole).toString()))
                .map(servers::resolve)
                .filter(Files::exists);
    }

    /** The path that the file has now, which is the given one unless the file has moved. */
    public static Path current(Path file) {
        return find(file).orElse(file);
    }

    /** The same for a word that may be a path from this directory. */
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
                (name, path) -> findFrom(base, path + "/adapter.py")
                        .map(Path::getParent)
                        .map(Path::toString)
                        .orElse(path));
        // The only directory that has moved had its own copy of the function library.
        Optional<Path> movedDirectory = process.directory().flatMap(MovedExamples::find);
        movedDirectory.ifPresent(directory -> environment.putIfAbsent(MODULE_PATH, "../python"));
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

    private static Optional<Path> findFrom(Path directory, String word) {
        try {
            return find(directory.resolve(word));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
