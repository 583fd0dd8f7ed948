package dev.glomers.bench.input;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workloads;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles the file in a workload's flag: a YAML file, which {@code #} and the name of a case may follow, or the jar in
 * {@code lock.jar:com.example.Lock}.
 */
final class WorkloadFiles {
    private static final Pattern WITH_FILE = Pattern.compile("(.*[.]ya?ml)(?:#\\S+)?|(.+[.]jar):[\\w.$]+");

    private static final String SAVED = " (the saved definition)";

    private WorkloadFiles() {}

    /** Finds a workload. The flag of the result has an absolute path, so it is valid in any directory. */
    static NamedWorkload find(String flag, Path directory) {
        NamedWorkload found = WorkloadLoader.find(flag, directory);
        String absolute = mapFile(
                found.flag(),
                file -> directory
                        .resolve(ShellWords.withHome(file))
                        .toAbsolutePath()
                        .normalize()
                        .toString());
        return found.withFlag(absolute);
    }

    /** The flag of the file that has the hidden values of a workload, even if it now has another definition. */
    static Optional<String> sourceOf(NamedWorkload workload) {
        return Optional.of(workload.flag().replace(SAVED, ""))
                .filter(flag -> file(flag).isPresent());
    }

    /**
     * Reads a workload whose definition a plan contains, and that has no file of its own.
     *
     * @param source the flag of the file from which values were taken, or else the name
     */
    static NamedWorkload ofText(String name, String source, String definition, Path directory) {
        return WrittenWorkloads.installed().ofText(name, source + SAVED, definition, directory);
    }

    /** Whether a workload came from {@link #ofText}, so that no flag can name it. */
    static boolean isOnlyText(NamedWorkload workload) {
        return workload.definition().isPresent()
                && file(workload.flag()).isEmpty()
                && !Workloads.builtInNames().contains(workload.flag());
    }

    /** The file in a flag. Empty if the flag is the name of a built-in workload. */
    static Optional<String> file(String flag) {
        Matcher form = WITH_FILE.matcher(flag);
        if (!form.matches()) {
            return Optional.empty();
        }
        return Optional.of(form.group(1) != null ? form.group(1) : form.group(2));
    }

    /** Replaces the file in a flag, if it has one. */
    static String mapFile(String flag, UnaryOperator<String> replacement) {
        return file(flag)
                .map(file -> replacement.apply(file) + flag.substring(file.length()))
                .orElse(flag);
    }
}
