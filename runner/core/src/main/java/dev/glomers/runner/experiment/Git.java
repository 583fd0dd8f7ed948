package dev.glomers.runner.experiment;

import dev.glomers.runner.programs.build.GitCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks git about the user's repository, without changing it. */
public final class Git {
    private Git() {}

    /**
     * The output; empty if git is missing or fails. Use {@link #isDirty} to ask about the working tree, since
     * {@code git status} runs filters, and {@code git describe --dirty} always writes the index.
     */
    public static Optional<String> ask(Path directory, String... arguments) {
        return GitCommand.in(directory).ask(arguments);
    }

    /** The hash of a revision that the user names; empty if git does not know it. */
    static Optional<String> commit(Path directory, String revision) {
        return revision.startsWith("-") || revision.indexOf('\0') >= 0
                ? Optional.empty()
                : ask(directory, "rev-parse", "--verify", "--quiet", revision + "^{commit}");
    }

    /**
     * Whether there are uncommitted changes; empty if git cannot tell. Filters are turned off, because they may write
     * to the repository, as that of LFS does. So a filtered file counts as changed if git has to read it again.
     */
    public static Optional<Boolean> isDirty(Path directory, boolean countsUntrackedFiles) {
        List<String> settings = filters(directory).stream()
                .distinct()
                .flatMap(name ->
                        Stream.of(".clean=", ".process=", ".required=false").map(setting -> "filter." + name + setting))
                .toList();
        List<String> status = new ArrayList<>(List.of("status", "--porcelain", "--no-renames"));
        if (!countsUntrackedFiles) {
            status.add("--untracked-files=no");
        }
        return ask(directory, GitCommand.withSettings(settings, status.toArray(String[]::new)))
                .map(changes -> !changes.isEmpty());
    }

    /** The filters of a repository and of its submodules, which have settings of their own. */
    private static List<String> filters(Path directory) {
        GitCommand git = GitCommand.in(directory);
        List<String> names = new ArrayList<>(git.filters());
        for (GitCommand.Submodule submodule : git.submodules()) {
            Path inner = directory.resolve(submodule.path());
            // In the directory of a submodule that is not checked out, git would find the outer repository again.
            if (!Files.isSymbolicLink(inner)
                    && ask(inner, "rev-parse", "--show-prefix").equals(Optional.of(""))) {
                names.addAll(filters(inner));
            }
        }
        return names;
    }
}
