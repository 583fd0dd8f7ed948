package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.cache.UsedFiles.Use;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the inputs of a test among the paths that its nodes have used. */
final class UsedPaths {
    /** The tracer gives nodes their own versions of these. */
    private static final List<Path> NO_INPUTS = Stream.of("hosts", "hostname", "machine-id", "mtab", "resolv.conf")
            .map(name -> Path.of("/etc", name))
            .toList();

    /** By the names that the nodes have used. All names of one file share a set. */
    private final SortedMap<Path, Set<Use>> uses = new TreeMap<>();

    /** The same sets, by paths without links. */
    private final NavigableMap<Path, Set<Use>> usesOfFiles = new TreeMap<>();

    /** The files of {@code __pycache__} that Python has looked for, each with its source. */
    private final SortedMap<Path, Path> bytecode = new TreeMap<>();

    private final Links links = new Links();
    private final Predicate<Path> isLeftOut;

    /** @param isLeftOut says which paths exist only for this one run of the test */
    UsedPaths(UsedFiles used, Predicate<Path> isLeftOut) {
        this.isLeftOut = isLeftOut;
        used.all().forEach((named, how) -> {
            if (named.resolveSibling("").endsWith(UsedFiles.DERIVED)) {
                addBytecode(named);
            } else if (!named.endsWith(UsedFiles.DERIVED)) {
                add(named, how);
            }
        });
    }

    private void add(Path named, Set<Use> how) {
        Path path = withoutDots(named);
        if (!NO_INPUTS.contains(path) && !isLeftOut.test(path)) {
            Set<Use> all = usesOfFiles.computeIfAbsent(links.follow(named), first -> EnumSet.noneOf(Use.class));
            all.addAll(how);
            uses.put(path, all);
        }
    }

    /** Behind a link, {@code ..} leads to the parent of the link's target. */
    private Path withoutDots(Path named) {
        Path path = named.getRoot();
        for (Path name : named) {
            boolean leavesLink = name.toString().equals("..") && Files.isSymbolicLink(path);
            path = (leavesLink ? links.follow(path) : path).resolve(name).normalize();
        }
        return path;
    }

    /** Python reads {@code __pycache__/a.cpython-311.pyc} in place of {@code a.py}. */
    private void addBytecode(Path file) {
        String module = String.valueOf(file.getFileName()).replaceFirst("[.].*", "");
        Path source = file.resolveSibling("").resolveSibling(module + ".py");
        add(source, EnumSet.of(Use.READ));
        bytecode.put(withoutDots(file), source);
    }

    /** The files whose earlier state the nodes may have seen before they changed it. */
    List<Path> written() {
        return uses.keySet().stream()
                .filter(path -> isChanged(path) && !isLog(path))
                .toList();
    }

    private boolean has(Path path, Use use) {
        return uses.getOrDefault(path, Set.of()).contains(use);
    }

    private boolean isChanged(Path path) {
        return isChange(uses.getOrDefault(path, Set.of()));
    }

    private static boolean isChange(Set<Use> how) {
        return how.contains(Use.WRITTEN) || how.contains(Use.LOGGED_TO) || how.contains(Use.MADE);
    }

    /** A log is a file that the nodes only write, or a directory that they have made for such files. */
    private boolean isLog(Path path) {
        if (has(path, Use.MADE) && !has(path, Use.WRITTEN)) {
            return uses.keySet().stream().anyMatch(file -> file.startsWith(path) && has(file, Use.LOGGED_TO));
        }
        return EnumSet.of(Use.LOGGED_TO).equals(uses.get(path));
    }

    /**
     * The paths whose {@link FileStates} the result depends on.
     *
     * @param mainFile the script or the program of the node
     */
    SortedSet<Path> inputs(Optional<Path> mainFile) {
        SortedSet<Path> inputs = new TreeSet<>(links.found());
        inputs.removeIf(this::isChanged);
        SortedSet<Path> ofImports = directoriesOfImports(mainFile);
        for (Path path : uses.keySet()) {
            if (isChanged(path)) {
                continue;
            }
            inputs.add(path);
            if (has(path, Use.LISTED) || has(path, Use.LISTED_FOR_IMPORTS)) {
                boolean isOnlyForImports = !has(path, Use.LISTED) && ofImports.contains(links.follow(path));
                inputs.add(listingOf(path, isOnlyForImports).asInput());
            }
            if (has(path, Use.FOUND) && !Files.exists(path)) {
                inputs.add(new Aspect(path, Aspect.Kind.GONE).asInput());
            }
        }
        // A node fails if it cannot open its log.
        logs().map(log -> log.resolveSibling(""))
                .filter(directory -> !isChanged(directory))
                .forEach(inputs::add);
        bytecode.forEach((file, source) -> {
            if (!SystemFiles.include(file) && FileStates.hasChangedAfter(source, file)) {
                // Python still runs this file if the edit has kept the size and the time of the source.
                inputs.add(file);
            }
        });
        NavigableMap<Path, Set<Use>> unchanged = new TreeMap<>(usesOfFiles);
        unchanged.values().removeIf(UsedPaths::isChange);
        new ObservedTimes(unchanged).aspects().forEach(time -> inputs.add(time.asInput()));
        inputs.removeIf(isLeftOut);
        return inputs;
    }

    private Stream<Path> logs() {
        return uses.keySet().stream().filter(this::isLog);
    }

    private Aspect listingOf(Path directory, boolean isOnlyForImports) {
        if (isOnlyForImports) {
            return new Aspect(directory, Aspect.Kind.PYTHON_MODULES);
        }
        List<String> own = logs().filter(
                        log -> links.follow(log.resolveSibling("")).equals(links.follow(directory)))
                .map(log -> String.valueOf(log.getFileName()))
                .distinct()
                .toList();
        return new Aspect(directory, Aspect.Kind.ENTRIES, own);
    }

    /**
     * The directories that Python's importer must have listed: that of the script, and those in which it has found a module or a
     * package. If the program had listed one of them too, the tracer would have seen a second listing.
     */
    private SortedSet<Path> directoriesOfImports(Optional<Path> mainFile) {
        SortedSet<Path> directories = new TreeSet<>();
        for (Path file : uses.keySet()) {
            if (file.toString().endsWith(".py") && has(file, Use.READ)) {
                Path module = file.endsWith("__init__.py") ? file.resolveSibling("") : file;
                directories.add(links.follow(module.resolveSibling("")));
            }
        }
        mainFile.filter(UsedPaths::isPythonScript)
                .map(script -> new Links().follow(script.toAbsolutePath()))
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
