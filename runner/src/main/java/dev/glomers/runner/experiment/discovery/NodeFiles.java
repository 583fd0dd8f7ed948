package dev.glomers.runner.experiment.discovery;

import dev.glomers.bench.process.program.ProgramFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files in a directory that are safe to start as Maelstrom nodes. Finding them only reads files. Symbolic links are
 * not followed, so nothing outside of the directory is found.
 *
 * @param nodes the executables whose content shows that they are nodes
 * @param unusable the files that look like nodes but can't run, each with the reason
 * @param passedOver the other executables, which are never started
 * @param libraries the files that a node imports. One of them may look like a node, and need not work by itself
 */
public record NodeFiles(
        List<Path> nodes, SortedMap<Path, String> unusable, List<Path> passedOver, Set<Path> libraries) {
    private static final int MAX_DEPTH = 7;
    private static final int MAX_FILES = 50_000;

    /** Directories with other people's code, with tests, and with the intermediate files of builds. */
    private static final Set<String> SKIPPED_NAMES = Set.of(
            "node_modules",
            "vendor",
            "venv",
            "site-packages",
            "__pycache__",
            "test",
            "tests",
            "testdata",
            "deploy",
            "deps",
            "incremental",
            "CMakeFiles",
            "node-logs");

    /** Files that mark a directory as a virtual environment, or as a copy of Maelstrom with its demos. */
    private static final List<String> SKIPPED_MARKS =
            List.of("pyvenv.cfg", "conda-meta", "lib/maelstrom.jar", "src/maelstrom/core.clj");

    /** Thrown for a directory that is too large to be one person's solutions. */
    public static final class TooManyFilesException extends Exception {
        TooManyFilesException() {
            super("more than " + MAX_FILES + " files");
        }
    }

    public static NodeFiles in(Path directory) throws TooManyFilesException {
        List<Path> files = list(directory);
        NodeEvidence evidence = new NodeEvidence(files);
        NodeFiles found = new NodeFiles(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new TreeSet<>());
        for (Path file : files) {
            ProgramFile program = new ProgramFile(file);
            boolean isExecutable = Files.isExecutable(file);
            if (!program.isProgram() || !evidence.isNode(file)) {
                if (isExecutable) {
                    found.passedOver.add(file);
                }
                continue;
            }
            found.libraries.addAll(evidence.librariesOf(file));
            Optional<String> problem = program.problem().or(program::foreign);
            problem.ifPresentOrElse(why -> found.unusable.put(file, why), () -> found.nodes.add(file));
        }
        return found;
    }

    private static List<Path> list(Path directory) throws TooManyFilesException {
        List<Path> files = new ArrayList<>();
        try {
            // The trailing dot enters the directory if it is a link itself.
            Path start = directory.resolve(".");
            Files.walkFileTree(start, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                    return !path.equals(start) && isSkipped(path)
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile() && !name(file).startsWith(".")) {
                        files.add(file.normalize());
                    }
                    return files.size() > MAX_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " can't be read: " + e.getMessage(), e);
        }
        if (files.size() > MAX_FILES) {
            throw new TooManyFilesException();
        }
        Collections.sort(files);
        return files;
    }

    private static boolean isSkipped(Path directory) {
        boolean hasBuildScriptsOfCargo =
                directory.endsWith(Path.of("debug", "build")) || directory.endsWith(Path.of("release", "build"));
        return name(directory).startsWith(".")
                || SKIPPED_NAMES.contains(name(directory))
                || hasBuildScriptsOfCargo
                || SKIPPED_MARKS.stream().map(directory::resolve).anyMatch(Files::exists);
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
