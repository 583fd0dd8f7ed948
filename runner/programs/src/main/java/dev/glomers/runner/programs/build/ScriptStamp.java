package dev.glomers.runner.programs.build;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.programs.files.SharedFiles;
import dev.glomers.runner.programs.project.BuildSettings;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remembers what the user's scripts have written in a directory, and with which variables. Tools such as make compare only the
 * times of files, so they would keep a program that other variables have made. While a script with other settings runs, the
 * earlier outputs are therefore older than all sources. Deleting them instead could lose a source that a script has formatted,
 * and {@code make -B} fails at a rule that creates a directory.
 */
final class ScriptStamp {
    /**
     * The content of the stamp's file. All texts other than the outputs are digests.
     *
     * @param script the last script that has written a file
     * @param environment the further variables which that script had
     * @param settings the script and all variables of the last successful build
     * @param outputs the time of each file that a script has written, by its relative path
     */
    record Saved(String script, String environment, String settings, SortedMap<String, String> outputs) {}

    private final Path folder;
    private final Predicate<Path> isLeftOut;
    private final String script;
    private final String environment;
    private final String settings;
    private final FileTimes before;
    private FileTimes setBack = new FileTimes(new TreeMap<>());
    private Saved saved;

    /** Looks at the directory before its script runs. */
    ScriptStamp(Path folder, BuildSettings build, Predicate<Path> isLeftOut) throws IOException {
        this.folder = folder.normalize();
        this.isLeftOut = isLeftOut;
        this.script = DigestUtils.sha256Hex(build.script());
        this.environment =
                DigestUtils.sha256Hex(JsonMapper.shared().writeValueAsBytes(new TreeMap<>(build.environment())));
        this.settings = DigestUtils.sha256Hex(script + build.digestOfVariables());
        this.before = FileTimes.below(folder, isLeftOut);
        this.saved = SourceTree.json(fileIn(folder), Saved.class).orElse(new Saved("", "", "", new TreeMap<>()));
    }

    private static Path fileIn(Path folder) {
        return folder.resolve(Project.PROGRAMS).resolve(".script.json");
    }

    /** Whether the last build had the same settings, and nobody else has built since. */
    boolean isCurrent() {
        return saved.settings().equals(settings) && saved.outputs().equals(outputsIn(before, this::isOutput));
    }

    /**
     * Makes the earlier outputs look out of date. The user may have built by hand, so machine code counts as an output, too.
     *
     * @param programs the files that the nodes' commands name
     */
    void outdate(Collection<Path> programs) {
        setBack = before.only(file -> isOutput(file) || programs.contains(file) || isMachineCode(file));
        setBack.setBack();
    }

    private boolean isOutput(Path file) {
        return saved.outputs().containsKey(folder.relativize(file).toString());
    }

    private static boolean isMachineCode(Path file) {
        ProgramFile program = new ProgramFile(file);
        return (Files.isExecutable(file) || file.toString().endsWith(".o"))
                && program.isProgram()
                && program.interpreter().isEmpty();
    }

    /** Call this after the script, however it has ended. */
    void finish(boolean hasSucceeded) {
        setBack.restore();
        try {
            FileTimes after = FileTimes.below(folder, isLeftOut);
            Predicate<Path> isWritten = file ->
                    !Objects.equals(after.byFile().get(file), before.byFile().get(file));
            boolean hasWritten = after.byFile().keySet().stream().anyMatch(isWritten);
            saved = new Saved(
                    hasWritten ? script : saved.script(),
                    hasWritten ? environment : saved.environment(),
                    hasSucceeded ? settings : "",
                    outputsIn(after, isWritten.or(this::isOutput)));
            if (!saved.outputs().isEmpty()) {
                Project.createDirectoryIn(folder);
                SharedFiles.write(fileIn(folder), JsonMapper.shared().writeValueAsBytes(saved));
            }
        } catch (IOException e) {
            // The directory is read-only. Without a stamp, the next build begins anew.
        }
    }

    private SortedMap<String, String> outputsIn(FileTimes files, Predicate<Path> isOutput) {
        SortedMap<String, String> outputs = new TreeMap<>();
        files.only(isOutput)
                .byFile()
                .forEach((file, time) -> outputs.put(folder.relativize(file).toString(), time.toString()));
        return outputs;
    }

    /** A program that this script has made with other values of the further variables, if it has written nothing since. */
    Optional<Path> leftOver(Collection<Path> programs) {
        boolean isIdle = saved.script().equals(script) && !saved.environment().equals(environment);
        return programs.stream().filter(file -> isIdle && isOutput(file)).findFirst();
    }
}
