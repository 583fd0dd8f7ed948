package dev.glomers.runner.programs.choice;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Python file whose imports work only if it is started with {@code python3 -m}. Started as a script, it would belong to
 * no package, and find only the modules beside it.
 *
 * @param root the directory in which Python has to start
 * @param name such as {@code solutions.echo}
 */
public record PythonModule(Path root, String name) {
    private static final String EXTENSION = ".py";
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("(?m)^from (\\.+)");
    private static final Pattern ABSOLUTE_IMPORT = Pattern.compile("(?m)^(?:from|import) (\\w+)");

    /**
     * Empty for a file that can run as a script.
     *
     * @param files all files of the directory that the user has named
     */
    static Optional<PythonModule> of(Path script, List<Path> files) {
        if (!script.toString().endsWith(EXTENSION)) {
            return Optional.empty();
        }
        String text = NodeEvidence.beginning(script);
        return rootOfRelativeImports(script, text)
                .or(() -> rootOfAbsoluteImports(script, text, files))
                .map(root -> new PythonModule(root, dottedName(root.relativize(script))));
    }

    /** The directory that has to be on {@code PYTHONPATH} if the file is started as a script; empty if it needs none. */
    public static Optional<Path> searchPathOf(Path script, Path directory) {
        return rootOfAbsoluteImports(script, NodeEvidence.beginning(script), Candidates.list(directory));
    }

    private static String dottedName(Path relative) {
        String path = relative.toString();
        return path.substring(0, path.length() - EXTENSION.length()).replace('/', '.');
    }

    /** Each dot of an import needs one enclosing package, and a directory with {@code __init__.py} is one as well. */
    private static Optional<Path> rootOfRelativeImports(Path script, String text) {
        return RELATIVE_IMPORT
                .matcher(text)
                .results()
                .map(found -> found.group(1).length())
                .max(Integer::compare)
                .flatMap(dots -> directoriesAbove(script)
                        .skip(dots)
                        .filter(directory -> !Files.exists(directory.resolve("__init__.py")))
                        .findFirst());
    }

    /** The nearest directory that has an imported module, unless the script finds its modules by itself. */
    private static Optional<Path> rootOfAbsoluteImports(Path script, String text, List<Path> files) {
        if (text.contains("sys.path")) {
            return Optional.empty();
        }
        List<String> imported = ABSOLUTE_IMPORT
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
        List<Path> modules = files.stream()
                .filter(file -> file.toString().endsWith(EXTENSION) && !file.equals(script))
                .toList();
        return directoriesAbove(script)
                .filter(directory -> imported.stream().anyMatch(name -> hasModule(directory, name, modules)))
                .findFirst()
                .filter(directory -> !directory.equals(script.getParent()));
    }

    private static boolean hasModule(Path directory, String name, List<Path> modules) {
        return modules.contains(directory.resolve(name + EXTENSION))
                || modules.stream().anyMatch(module -> directory.resolve(name).equals(module.getParent()));
    }

    /** Begins with the script's own directory. */
    private static Stream<Path> directoriesAbove(Path script) {
        return Stream.iterate(script, Objects::nonNull, Path::getParent).skip(1);
    }
}
