package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.cache.UsedFiles.Use;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.programs.files.InterpreterCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the inputs of a test among the paths that its nodes have used. */
final class UsedPaths {
    /**
     * The tracer gives nodes their own versions of the first five. The last is an index that changes with every installed
     * library, and the libraries to which it has led are inputs themselves.
     */
    private static final List<Path> NO_INPUTS = Stream.of(
                    "hosts", "hostname", "machine-id", "mtab", "resolv.conf", "ld.so.cache")
            .map(name -> Path.of("/etc", name))
            .toList();

    private final SortedMap<Path, Use> uses = new TreeMap<>();

    /** @param isLeftOut says which paths exist only for this one run of the test */
    UsedPaths(UsedFiles used, Predicate<Path> isLeftOut) {
        used.all().forEach((named, use) -> {
            Path path = withoutDots(named);
            if (!NO_INPUTS.contains(path) && !isLeftOut.test(path)) {
                uses.merge(path, use, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        });
    }

    /** Behind a link, {@code ..} leads to the parent of the link's target. */
    private static Path withoutDots(Path named) {
        Path path = named.getRoot();
        for (Path name : named) {
            Path next = path.resolve(name);
            boolean leavesLink = name.toString().equals("..") && Files.isSymbolicLink(path);
            path = leavesLink ? IfReadable.get(next::toRealPath).orElse(next.normalize()) : next.normalize();
        }
        return path;
    }

    List<Path> written() {
        return uses.keySet().stream()
                .filter(path -> uses.get(path) == Use.WRITTEN)
                .toList();
    }

    /**
     * The paths whose {@link FileStates} the result depends on.
     *
     * @param mainFile the script or the program of the node
     */
    SortedSet<Path> inputs(Optional<Path> mainFile) {
        SortedSet<Path> ofPython = directoriesOfPython(mainFile);
        SortedSet<Path> inputs = new TreeSet<>();
        uses.forEach((path, use) -> {
            if (use == Use.READ) {
                inputs.add(path);
            } else if (use != Use.WRITTEN) {
                boolean isOnlyForImports = use == Use.LISTED && ofPython.contains(path);
                inputs.add(path.resolve(isOnlyForImports ? FileStates.PYTHON_MODULES : FileStates.ALL_ENTRIES));
            }
        });
        return inputs;
    }

    /**
     * Python lists the directory of its script and that of each package, once, to find modules. Logs and results appear
     * there all the time, and must not make the node another one.
     */
    private SortedSet<Path> directoriesOfPython(Optional<Path> mainFile) {
        SortedSet<Path> directories = new TreeSet<>();
        for (Path file : uses.keySet()) {
            if (file.toString().endsWith(".py")) {
                directories.add(file.resolveSibling(""));
            }
            if (file.endsWith("__init__.py")) {
                directories.add(file.resolveSibling("").resolveSibling(""));
            }
        }
        mainFile.filter(script -> isPythonScript(script))
                .ifPresent(script -> directories.add(script.resolveSibling("")));
        return directories;
    }

    private static boolean isPythonScript(Path file) {
        return new ProgramFile(file)
                .language()
                .filter(InterpreterCommand::isPython)
                .isPresent();
    }
}
