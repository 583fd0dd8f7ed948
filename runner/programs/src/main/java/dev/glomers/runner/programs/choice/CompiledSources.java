package dev.glomers.runner.programs.choice;

import dev.glomers.bench.process.program.ProgramFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.FilenameUtils;

/** The source files of a directory that need a compiler. Unless Glomers runs that compiler, its output may be stale. */
public record CompiledSources(List<Path> sources) {
    private static final Pattern TYPESCRIPT = Pattern.compile(".*(?<!\\.d)\\.[cm]?ts");

    /** Sources that make no program by themselves. */
    private static final Pattern FURTHER = Pattern.compile(".*(\\.(h|hh|hpp|cxx)|/go\\.mod|/Cargo\\.toml)");

    private static final Comparator<Path> BY_TIME =
            Comparator.comparingLong(file -> file.toFile().lastModified());
    private static final Pattern JAVASCRIPT = Pattern.compile(".*\\.[cm]?js");

    public static CompiledSources in(Path directory) {
        return new CompiledSources(Candidates.list(directory).stream()
                .filter(file -> TYPESCRIPT.matcher(file.toString()).matches()
                        || FURTHER.matcher(file.toString()).matches()
                        || new ProgramFile(file).source().isPresent())
                .toList());
    }

    /** Without the sources below these directories. */
    public CompiledSources outside(List<Path> directories) {
        return new CompiledSources(sources.stream()
                .filter(source -> directories.stream().noneMatch(source::startsWith))
                .toList());
    }

    /** Whether the program is of a kind that compilers write: a binary, or JavaScript. */
    public boolean mayHaveMade(Path program) {
        ProgramFile file = new ProgramFile(program);
        boolean isBinary = file.isProgram() && file.interpreter().isEmpty();
        return !sources.isEmpty()
                && (isBinary || JAVASCRIPT.matcher(program.toString()).matches());
    }

    /** A program, and a source that was changed after the program was made. */
    public record Stale(Path program, Path source) {}

    /**
     * A program that is older than its source. A source belongs to the programs that have its name, such as {@code echo} for
     * {@code echo.c}, or else that of its directory. Any other source may belong to any program, so the newest one decides.
     */
    public Optional<Stale> staleAmong(List<Path> programs) {
        List<Path> compiled = programs.stream().filter(this::mayHaveMade).toList();
        for (Path source : sources) {
            Optional<Path> newest = newestNamed(compiled, stem(source))
                    .or(() -> newestNamed(compiled, stem(source.resolveSibling(""))))
                    .or(() -> compiled.stream().max(BY_TIME));
            if (newest.isPresent() && BY_TIME.compare(newest.get(), source) < 0) {
                return Optional.of(new Stale(newest.get(), source));
            }
        }
        return Optional.empty();
    }

    private static Optional<Path> newestNamed(List<Path> programs, String stem) {
        return programs.stream().filter(program -> stem(program).equals(stem)).max(BY_TIME);
    }

    private static String stem(Path file) {
        return FilenameUtils.getBaseName(String.valueOf(file.getFileName()));
    }
}
