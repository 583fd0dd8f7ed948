package dev.glomers.runner.programs.build;

import dev.glomers.bench.process.os.HostCommands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts git without the side effects that even its queries have: it refreshes no index, starts no hook and no file system
 * monitor, and fetches nothing into a partial clone.
 *
 * @param variables assignments such as {@code GIT_DIR=/path}
 */
public record GitCommand(Path directory, List<String> variables) {
    /** Git exports these to its hooks and aliases. Most would lead a command to the user's repository from any directory. */
    private static final List<String> OF_REPOSITORY = List.of(
            "GIT_DIR",
            "GIT_COMMON_DIR",
            "GIT_WORK_TREE",
            "GIT_INDEX_FILE",
            "GIT_OBJECT_DIRECTORY",
            "GIT_ALTERNATE_OBJECT_DIRECTORIES",
            "GIT_CONFIG",
            "GIT_GRAFT_FILE",
            "GIT_SHALLOW_FILE",
            "GIT_QUARANTINE_PATH",
            "GIT_LITERAL_PATHSPECS");

    /** Older versions of git ignore the second variable, and then find no protocol that they may fetch with. */
    private static final List<String> READ_ONLY =
            List.of("GIT_OPTIONAL_LOCKS=0", "GIT_NO_LAZY_FETCH=1", "GIT_ALLOW_PROTOCOL=");

    // shell: -c is git's option for a setting
    private static final String SET = "-c";

    /** For the repository that contains this directory. */
    public static GitCommand in(Path directory) {
        return new GitCommand(directory, List.of());
    }

    /** The arguments that give git these settings, such as {@code core.fsmonitor=}, before its other arguments. */
    public static String[] withSettings(List<String> settings, String... arguments) {
        Stream<String> options = settings.stream().flatMap(setting -> Stream.of(SET, setting));
        return Stream.concat(options, Stream.of(arguments)).toArray(String[]::new);
    }

    /**
     * The words that start a program without the variables that name a repository. They are part of the command, since
     * {@link HostCommands} may run it in another environment than ours.
     */
    static List<String> outsideRepository() {
        List<String> words = new ArrayList<>(List.of("/usr/bin/env"));
        OF_REPOSITORY.forEach(name -> words.addAll(List.of("-u", name)));
        return words;
    }

    ProcessBuilder process(String... arguments) {
        List<String> command = outsideRepository();
        command.addAll(READ_ONLY);
        command.addAll(variables);
        command.addAll(List.of("git", "-C", directory.toString()));
        command.addAll(List.of(withSettings(List.of("core.fsmonitor=", "core.hooksPath=/dev/null"), arguments)));
        return new ProcessBuilder(command);
    }

    /** The output; empty if git is missing or fails. */
    public Optional<String> ask(String... arguments) {
        return HostCommands.ask(process(arguments));
    }

    /** The records that a command prints with {@code -z}; none if it fails. */
    List<String> records(String... arguments) {
        return ask(arguments).stream()
                .flatMap(output -> Stream.of(output.split("\0", -1)))
                .filter(record -> !record.isEmpty())
                .toList();
    }

    /** The names of the filters that the settings define, such as {@code lfs}. */
    public List<String> filters() {
        return records("config", "-z", "--name-only", "--get-regexp", "^filter\\..*\\.").stream()
                .map(key -> key.substring(key.indexOf('.') + 1, key.lastIndexOf('.')))
                .distinct()
                .toList();
    }

    /** @param path from the directory in which git has listed it */
    public record Submodule(String path, String commit) {}

    /** The submodules in the index of the whole repository. */
    public List<Submodule> submodules() {
        // Each record is "MODE HASH STAGE\tPATH".
        return records("ls-files", "-z", "--stage", "--", ":/").stream()
                .filter(entry -> entry.startsWith("160000 "))
                .map(entry -> new Submodule(entry.substring(entry.indexOf('\t') + 1), entry.split(" ", 3)[1]))
                .toList();
    }
}
