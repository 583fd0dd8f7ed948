package dev.glomers.runner.programs.choice;

import dev.glomers.bench.process.program.ProgramFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The source files of a directory that need a compiler. Unless Glomers runs that compiler, its output may be stale. */
public record CompiledSources(List<Path> sources) {
    private static final Pattern TYPESCRIPT = Pattern.compile(".*(?<!\\.d)\\.[cm]?ts");
    private static final Pattern JAVASCRIPT = Pattern.compile(".*\\.[cm]?js");

    public static CompiledSources in(Path directory) {
        return new CompiledSources(Candidates.list(directory).stream()
                .filter(file -> TYPESCRIPT.matcher(file.toString()).matches()
                        || new ProgramFile(file).source().isPresent())
                .toList());
    }

    /** Whether the program is of a kind that compilers write: a binary, or JavaScript. */
    public boolean mayHaveMade(Path program) {
        ProgramFile file = new ProgramFile(program);
        boolean isBinary = file.isProgram() && file.interpreter().isEmpty();
        return !sources.isEmpty()
                && (isBinary || JAVASCRIPT.matcher(program.toString()).matches());
    }

    /** A source that is newer than all compiled programs. Being newer than one says little, as it may belong to another. */
    public Optional<Path> newerThan(List<Path> programs) {
        long lastBuild = programs.stream()
                .filter(this::mayHaveMade)
                .mapToLong(program -> program.toFile().lastModified())
                .max()
                .orElse(Long.MAX_VALUE);
        return sources.stream()
                .filter(source -> source.toFile().lastModified() > lastBuild)
                .findFirst();
    }
}
