package dev.glomers.bench.input;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.history.StoreFile;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the paths in a plan or scenario file, which {@link PathWriter} made relative to the file, to absolute ones.
 *
 * <p>People also move such a file alone, for example from an archive into a directory of tests. So if none of the
 * test's files is where the file says, this class looks in other likely directories, and adds a note about what it chose.
 */
final class PathReader {
    private static final Pattern VARIABLE =
            Pattern.compile("(\\$?)" + Pattern.quote(PathWriter.HERE) + "((?:/\\.\\.(?![\\w.-]))*)");

    private static final Pattern HOME = Pattern.compile("(\\$?)" + Pattern.quote(PathWriter.HOME));
    private static final Pattern RELATIVE = Pattern.compile("(?:\\.|(\\.\\.(?:/\\.\\.)*))(?:/(.*))?", Pattern.DOTALL);

    private final String name;
    private final Path directory;

    /** Empty if this reader does not look for files in other directories. */
    private final Optional<Path> workingDirectory;

    private final Optional<Path> origin;

    /** The executables and workloads of the test, by the number of {@code ..} with which their paths begin. */
    private final Map<Integer, List<String>> required = new TreeMap<>();

    /** The same for arguments, which need not be files. They only count where no required file does. */
    private final Map<Integer, List<String>> possible = new TreeMap<>();

    private final Map<Integer, Path> bases = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param name the file's name in notes
     * @param origin the directory in which the file was written, if it says so
     */
    PathReader(String name, Path file, Path workingDirectory, Optional<Path> origin) {
        this(
                name,
                ProjectRoot.directoryOf(ProjectRoot.withoutLinks(file)),
                Optional.of(workingDirectory.toAbsolutePath()),
                origin);
    }

    private PathReader(String name, Path directory, Optional<Path> workingDirectory, Optional<Path> origin) {
        this.name = name;
        this.directory = directory;
        this.workingDirectory = workingDirectory;
        this.origin = origin;
    }

    /** A reader for a file that was written in this directory. It looks for files nowhere else. */
    static PathReader exactly(Path directory) {
        return new PathReader("", directory, Optional.empty(), Optional.empty());
    }

    /** Whether a saved path begins with {@code ./} or {@code ../}. */
    static boolean isRelativeToFile(String saved) {
        return RELATIVE.matcher(saved).matches();
    }

    /** Declares the paths of files that the test needs. Call this and the next two before converting any. */
    void expect(List<String> savedPaths) {
        for (String saved : savedPaths) {
            Matcher path = RELATIVE.matcher(saved);
            if (path.matches() && path.group(2) != null) {
                required.computeIfAbsent(levelsUp(path.group(1)), levels -> new ArrayList<>())
                        .add(path.group(2));
            }
        }
    }

    /** Declares the arguments of a command, some of which may name files. */
    void expectArguments(List<String> arguments) {
        for (String argument : arguments) {
            int variable = argument.indexOf(PathWriter.HERE);
            if (variable >= 0) {
                String rest = argument.substring(variable + PathWriter.HERE.length());
                expectIn(rest.startsWith("/..") ? rest.substring(1) : "." + rest, arguments);
            }
        }
    }

    /** Declares a path that need not exist: a file, or else a directory in which a command with these words runs. */
    void expectIn(String saved, List<String> command) {
        Matcher path = RELATIVE.matcher(saved);
        if (!path.matches()) {
            return;
        }
        List<String> files = possible.computeIfAbsent(levelsUp(path.group(1)), levels -> new ArrayList<>());
        if (path.group(2) != null) {
            files.add(path.group(2));
            return;
        }
        // A directory above the file exists wherever the file is. The right one contains the files of the command.
        for (String word : command) {
            if (!word.startsWith("/") && !word.matches("[./]*")) {
                files.add(word);
            }
        }
    }

    /** The absolute path for a saved one. */
    Path path(String saved) {
        Matcher path = RELATIVE.matcher(saved);
        if (!path.matches()) {
            return directory.resolve(ShellWords.withHome(saved)).normalize();
        }
        return base(levelsUp(path.group(1)))
                .resolve(Objects.requireNonNullElse(path.group(2), ""))
                .normalize();
    }

    /** Replaces {@link PathWriter#HERE} and {@link PathWriter#HOME} in a text. */
    String text(String saved) {
        String home = Path.of(ShellWords.withHome("~/")).toString();
        String withHome = HOME.matcher(saved)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1).isEmpty() ? home : PathWriter.HOME));
        return VARIABLE.matcher(withHome)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1).isEmpty()
                                ? base(levelsUp(found.group(2))).toString()
                                : found.group().substring(1)));
    }

    /** Says which files were found in another directory than the file names. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    private static int levelsUp(@Nullable String dots) {
        return dots == null ? 0 : (dots.length() + 1) / "/..".length();
    }

    private Path base(int levelsUp) {
        return bases.computeIfAbsent(levelsUp, this::findBase);
    }

    private Path findBase(int levelsUp) {
        List<String> files = required.getOrDefault(levelsUp, possible.getOrDefault(levelsUp, List.of()));
        Path named = above(directory, levelsUp);
        if (workingDirectory.isEmpty() || firstIn(named, files).isPresent()) {
            return named;
        }
        List<Path> candidates = new ArrayList<>();
        if (origin.isEmpty()) {
            // A file that does not say where it was written was most likely written here, by Glomers or by its user.
            candidates.add(above(workingDirectory.get(), levelsUp));
        }
        candidates.addAll(ProjectRoot.chainFrom(directory));
        if (StoreFile.find(directory.resolve("jepsen.log")).isPresent()) {
            // A store has a copy of the experiment for its checks, which lacks the secrets and the other files.
            candidates.remove(directory);
        }
        origin.ifPresent(written -> candidates.add(above(written, levelsUp)));
        candidates.add(workingDirectory.get());
        for (Path candidate : candidates) {
            Optional<String> found = firstIn(candidate, files);
            if (found.isPresent()) {
                notes.add(name + " refers to " + named.resolve(found.get()).normalize()
                        + ", which does not exist, so the test uses "
                        + candidate.resolve(found.get()).normalize() + ".");
                return candidate;
            }
        }
        return named;
    }

    private static Path above(Path start, int levels) {
        return start.resolve("../".repeat(levels)).normalize();
    }

    private static Optional<String> firstIn(Path base, List<String> files) {
        if (base.getNameCount() == 0) {
            // Too many ".." end at the root, whose lib or bin is not that of the project.
            return Optional.empty();
        }
        return files.stream()
                .filter(file -> new File(base.toFile(), file).exists())
                .findFirst();
    }
}
