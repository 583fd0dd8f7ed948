package dev.glomers.runner.experiment;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.checkers.history.ForeignEncoding;
import dev.glomers.checkers.history.TextFile.Unsuitable;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.IfReadable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds experiments by path or by name. A name such as {@code broadcast} stands for {@code broadcast.yaml} in the
 * current directory, then in its directory {@code experiments}, then among those that come with Glomers, whose
 * directory need not exist.
 */
public record ExperimentFiles(Path bundled) {
    private static final String DIRECTORY = "experiments";
    private static final List<String> ENDINGS = List.of(".yaml", ".yml");
    private static final int MAX_SHOWN = 3;
    private static final int MAX_LOOKED_AT = 1_000;

    /** @param warning if the user may have meant another file */
    public record Found(Path file, Optional<Problem> warning) {
        private Found(Path file) {
            this(file, Optional.empty());
        }
    }

    /** Those that come with Glomers, sorted by name. */
    public List<Path> ours() {
        return in(bundled);
    }

    /** Whether a file is one of {@link #ours}, or a copy of one. An installed Glomers finds such copies in a clone. */
    public boolean isOurs(Path file) {
        return ours().stream().anyMatch(ours -> isSame(ours, file));
    }

    public List<String> names() {
        return ours().stream().map(ExperimentFiles::nameOf).distinct().toList();
    }

    /** Finds the file, which may be unreadable, by a path or a name. The search begins in this directory. */
    public Optional<Found> find(String written, Path directory) {
        Path path;
        try {
            path = directory.resolve(ShellWords.withHome(written));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
        boolean isName = isName(written);
        // An executable named broadcast is a node.
        if (!Files.isRegularFile(path) || isName && Files.isExecutable(path)) {
            Optional<Found> found = isName ? named(written, directory) : builtIn(written, directory);
            if (found.isPresent()) {
                return found;
            }
        }
        return written.isEmpty() || Files.notExists(path) ? Optional.empty() : Optional.of(new Found(path));
    }

    private static boolean isName(String written) {
        return !written.isEmpty()
                && !written.contains("/")
                && !List.of(".", "..").contains(written)
                && ENDINGS.stream().noneMatch(written::endsWith);
    }

    private Optional<Found> named(String name, Path directory) {
        Optional<Path> ours = file(bundled, name);
        Optional<Path> own = file(directory, name).or(() -> file(directory.resolve(DIRECTORY), name));
        if (own.isEmpty() || ours.isEmpty() || isSame(own.get(), ours.get())) {
            return own.or(() -> ours).map(Found::new);
        }
        String found = shown(own.get(), directory) + ", and another experiment of that name that comes with Glomers";
        return Optional.of(new Found(own.get(), Optional.of(problem(name, found, "", "taking the first"))));
    }

    private static Optional<Path> file(Path directory, String name) {
        return ENDINGS.stream()
                .map(ending -> directory.resolve(name + ending))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.mismatch(one, other) == -1;
        } catch (IOException e) {
            return false;
        }
    }

    /** Takes {@code experiments/broadcast.yaml} from Glomers if there is no such directory here. */
    private Optional<Found> builtIn(String written, Path directory) {
        Path path = Path.of(written).normalize();
        Path file = bundled.resolve(String.valueOf(path.getFileName()));
        boolean isOurs = path.getNameCount() == 2 && path.startsWith(DIRECTORY) && Files.isRegularFile(file);
        if (!isOurs || Files.exists(directory.resolve(DIRECTORY))) {
            return Optional.empty();
        }
        String fix = "taking " + nameOf(file) + ", which comes with Glomers";
        return Optional.of(new Found(file, Optional.of(problem(written, "no such file here", "", fix))));
    }

    public Problem missing(String written, Path directory) {
        String expected = "the path of an experiment in YAML"
                + (names().isEmpty()
                        ? ""
                        : ", or the name of one that comes with Glomers: " + String.join(", ", names()));
        String found = isName(written) ? "no such experiment" : "no such file";
        // A text in YAML can have this character, but a path can't.
        String path = written.replace("\0", "");
        return problem(written, found, expected, meant(path, directory).orElseGet(() -> others(path, directory)));
    }

    private static Problem problem(String written, String found, String expected, String fix) {
        return new Problem(written, Location.WHOLE_FILE, "", found, expected, fix);
    }

    /** Says why a file can't be read, and what to do. */
    static Problem unreadable(Path file, IOException failure) {
        Location at = Location.WHOLE_FILE;
        String found = "a file that can't be read";
        String fix = "the system says: " + failure.getMessage();
        if (Files.isDirectory(file)) {
            String inside = some(in(file).stream().map(Path::toString).toList());
            found = "a directory";
            fix = inside.isEmpty() ? "name a file" : "name a file in it: " + inside;
        } else if (failure instanceof NoSuchFileException) {
            found = "no such file";
            fix = "name a file that is there";
        } else if (failure instanceof ForeignEncoding encoding) {
            at = new Location(encoding.line(), encoding.column());
            found = encoding.found();
            fix = ForeignEncoding.FIX;
        } else if (failure instanceof Unsuitable unsuitable) {
            found = unsuitable.getReason();
            fix = "is this the file that you mean?";
        } else if (failure instanceof AccessDeniedException) {
            Path directory = Objects.requireNonNullElse(file.getParent(), file);
            boolean isClosed = Files.isDirectory(directory) && !Files.isExecutable(directory);
            found = isClosed ? "a directory that you may not enter" : "a file that you may not read";
            fix = "allow it with chmod " + (isClosed ? "+x " : "+r ") + ShellWords.quoted(isClosed ? directory : file);
        }
        return new Problem(file.toString(), at, "", found, "an experiment in YAML", fix);
    }

    /** A hint at a file with a similar name, in the same directory or in Glomers. */
    private Optional<String> meant(String written, Path directory) {
        String name = nameOf(Path.of(written));
        Map<String, String> own = new LinkedHashMap<>();
        Stream.of(directoryOf(written, directory), directory.resolve(DIRECTORY))
                .flatMap(location -> in(location).stream())
                .forEach(file -> own.putIfAbsent(nameOf(file), shown(file, directory)));
        return near(name, own.keySet())
                .map(own::get)
                .or(() -> near(name, names()))
                .map(found -> "did you mean " + found + "?");
    }

    /** A misspelled name, or its first letters, or its first word. */
    private static Optional<String> near(String name, Collection<String> names) {
        return Nearest.to(name, names)
                .or(() -> names.stream()
                        .filter(each -> name.length() > 1 && each.startsWith(name))
                        .findFirst())
                .or(() -> names.stream()
                        .filter(each ->
                                Nearest.to(name, List.of(each.split("-", 2)[0])).isPresent())
                        .findFirst());
    }

    private static String others(String written, Path directory) {
        Path location = directoryOf(written, directory);
        if (!Files.isDirectory(location)) {
            return "there is no directory " + location;
        }
        String shown =
                some(in(location).stream().map(file -> shown(file, directory)).toList());
        return shown.isEmpty()
                ? "are you in the right directory? " + location.toAbsolutePath().normalize() + " has no YAML file"
                : "the directory has " + shown;
    }

    private static String shown(Path file, Path directory) {
        return (file.startsWith(directory) ? directory.relativize(file) : file).toString();
    }

    private static Path directoryOf(String written, Path directory) {
        return Optional.ofNullable(directory.resolve(written).getParent()).orElse(directory);
    }

    static String some(List<String> files) {
        return files.stream().limit(MAX_SHOWN).collect(Collectors.joining(", "))
                + (files.size() > MAX_SHOWN ? ", ..." : "");
    }

    public static String nameOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
    }

    /** The YAML files in a directory, sorted; empty if it can't be read. */
    public static List<Path> in(Path directory) {
        return IfReadable.get(() -> CellDirectory.list(directory, "*.{yaml,yml}")).stream()
                .flatMap(List::stream)
                .filter(file -> !file.endsWith(KnownFailuresReader.FILE))
                .limit(MAX_LOOKED_AT)
                .sorted()
                .toList();
    }
}
