package dev.glomers.bench.input.system;

import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the keys that a service shares with a {@code node} and an entry of {@code nodes}: the command, {@code cwd},
 * {@code env} and {@code user}. Finds the command's program, and reports mistakes.
 *
 * @param directory the base of relative paths
 * @param nameOfDirectory how messages call that directory
 */
public record CommandReader(Path directory, String nameOfDirectory) {
    /** The form of a program's name in the PATH. */
    public static final String PROGRAM_NAME = "[A-Za-z0-9._+-]+";

    public static CommandReader ofExperiment(Path directory) {
        return new CommandReader(directory, "the experiment's directory");
    }

    /** The program and the arguments in a list. Empty after a mistake. */
    public static List<Yaml.Scalar> words(Yaml list, String expected) {
        List<Yaml> items = list instanceof Yaml.Scalar line
                ? list.asList(expected, "write a list: [" + String.join(", ", split(line.text())) + "]")
                : list.asList(expected);
        List<Yaml.Scalar> words = new ArrayList<>();
        items.forEach(item -> item.asValue("a single value").ifPresent(words::add));
        return words.size() == items.size() ? words : List.of();
    }

    /** The absolute path from a directory, unless the text can't be one. As on a command line, ~/ is the home directory. */
    public static Optional<Path> path(Path directory, String text) {
        try {
            return Optional.of(directory
                    .resolve(ShellWords.withHome(text))
                    .toAbsolutePath()
                    .normalize());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** @param mustExist false if a build or somebody else provides the directory */
    public Optional<Path> workingDirectory(Yaml cwd, boolean mustExist) {
        Optional<Path> path =
                cwd.asText("a directory").flatMap(text -> path(directory, text).or(() -> cwd.refuse("a path", "")));
        if (mustExist && path.isPresent() && !Files.isDirectory(path.get())) {
            return cwd.refuse(
                    "no directory at " + path.get(), "a directory", "a path is relative to " + nameOfDirectory);
        }
        return path;
    }

    /**
     * Finds a program as a shell does.
     *
     * @param first a directory that comes before those of the PATH
     */
    Optional<Path> program(Yaml.Scalar written, Optional<Path> first) {
        String name = written.text();
        if (name.contains("/") || path(directory, name).isEmpty()) {
            return executable(written, name);
        }
        return first.flatMap(programs -> path(programs, name))
                .filter(Files::isExecutable)
                .or(() -> SearchPath.ours().find(name))
                .or(() -> written.refuse(
                        "no program " + written.describe() + " in the PATH",
                        "an installed program, or a path",
                        "install it, or write ./" + name + " for a file of yours"));
    }

    /** The file at the path for which a word stands. Empty, with the reason reported, if that can't run. */
    public Optional<Path> executable(Yaml.Scalar written, String path) {
        Path file = path(directory, path).orElse(null);
        if (file == null) {
            return written.refuse("a path", "");
        }
        if (!Files.isRegularFile(file)) {
            String found = (Files.isDirectory(file) ? "a directory at " : "no file at ") + file;
            return written.refuse(found, "an executable", fixForPath(written.text()));
        }
        if (!Files.isExecutable(file)) {
            String fix = "allow it with chmod +x " + ShellWords.quoted(file);
            return written.refuse(file + ", which is not executable", "an executable", fix);
        }
        return Optional.of(file);
    }

    /** What to write instead of a text that is not the path of a file. */
    private String fixForPath(String written) {
        List<String> words = split(written);
        if (words.size() > 1
                && path(directory, words.get(0)).filter(Files::isRegularFile).isPresent()) {
            return asList(words.get(0), words);
        }
        return fixForInstalledProgram(words)
                .or(() -> ShellWords.fixForTilde(written))
                .orElse("a path is relative to " + nameOfDirectory + "; did you build it?");
    }

    /** What to write for a command line that a shell would find in the PATH. */
    public static Optional<String> fixForInstalledProgram(List<String> words) {
        return Optional.of(words.get(0))
                .filter(name -> name.matches(PROGRAM_NAME))
                .flatMap(SearchPath.ours()::find)
                .map(file -> words.size() > 1 ? asList(file.toString(), words) : "write the absolute path: " + file);
    }

    private static String asList(String executable, List<String> words) {
        List<String> line = new ArrayList<>(words);
        line.set(0, executable);
        return "put arguments into a list: {command: [" + String.join(", ", line) + "]}";
    }

    public static List<String> split(String line) {
        return List.of(line.strip().split("\\s+", -1));
    }

    public static Optional<String> user(Yaml.Mapping keys) {
        return keys.get("user")
                .flatMap(value -> value.asParsed(
                        TestOption.USER.expected(),
                        text -> Optional.of(text)
                                .filter(each -> OptionRules.mistake(TestOption.USER, each)
                                        .isEmpty())));
    }

    /** Reads a map from names to texts, such as {@code env}. */
    public static SortedMap<String, String> texts(
            Yaml.Mapping keys, String key, String namePattern, String expectedName) {
        SortedMap<String, String> texts = new TreeMap<>();
        keys.entries(key, "a map from names to values").forEach((name, entry) -> {
            if (name.matches(namePattern)) {
                entry.value()
                        .asValue("a single value, \"\" for an empty one")
                        .ifPresent(value -> texts.put(name, value.text()));
            } else {
                entry.key().refuse("\"" + name + "\"", expectedName, "");
            }
        });
        return texts;
    }
}
