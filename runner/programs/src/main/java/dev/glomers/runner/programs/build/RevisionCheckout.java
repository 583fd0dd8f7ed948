package dev.glomers.runner.programs.build;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.programs.build.GitCommand.Submodule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks out a commit and its submodules. Each gets a temporary repository that has none of the user's settings, and only
 * borrows their objects, so that nothing can write to the user's repository.
 *
 * @param scratch gets the temporary repositories
 * @param limit for each command
 */
record RevisionCheckout(Path scratch, BuildLog log, Duration limit, BuildOwner owner) {
    private static final int SHA256_DIGITS = 64;

    /** The only filter that runs, since it is known to write only to our repository. It follows the borrowed objects. */
    private static final String LFS = "lfs";

    private static final List<String> LFS_SETTINGS =
            List.of("filter.lfs.process=git-lfs filter-process", "filter.lfs.required=true", "lfs.storage=lfs");

    /**
     * The user's repository, or one of its submodules.
     *
     * @param directory its place in the user's working tree, which need not exist
     * @param gitDirectories those that may have its objects and its submodules
     */
    private record Source(Path directory, List<Path> gitDirectories) {}

    /** Fills an empty directory, and returns why that failed; empty if it didn't. */
    Optional<String> fill(Path tree, Path directory, String commit) throws IOException, InterruptedException {
        GitCommand user = GitCommand.in(directory);
        Optional<String> top = user.ask("rev-parse", "--show-toplevel");
        if (top.isEmpty()) {
            return Optional.of("git finds no working tree at " + directory);
        }
        // A linked worktree has submodules of its own, but shares the objects.
        List<Path> gitDirectories = user.ask("rev-parse", "--git-dir", "--git-common-dir").stream()
                .flatMap(String::lines)
                .map(directory::resolve)
                .toList();
        return fill(tree, new Source(Path.of(top.get()), gitDirectories), commit, user.filters());
    }

    /** @param filters those that the user's settings define */
    private Optional<String> fill(Path tree, Source source, String commit, List<String> filters)
            throws IOException, InterruptedException {
        Path repository = Files.createTempDirectory(scratch, ".git-");
        GitCommand git = gitOf(repository, tree, commit);
        Optional<String> why = log.run(git.process("init", "--quiet", "--template="), "git init", limit, owner);
        if (why.isPresent()) {
            return why;
        }
        borrowObjects(repository, source);
        if (git.ask("rev-list", "--quiet", "--objects", "--no-walk", commit).isEmpty()) {
            return Optional.of(lackOfObjects(git, source, commit));
        }
        List<String> settings = filters.contains(LFS) ? LFS_SETTINGS : List.of();
        String[] readTree =
                GitCommand.withSettings(settings, "read-tree", "--reset", "-u", "--no-recurse-submodules", commit);
        why = log.run(git.process(readTree), "git read-tree " + commit, limit, owner);
        if (why.isPresent()) {
            String hint = " (if LFS lacks a file, run: " + gitIn(source) + " lfs fetch origin " + commit + ")";
            return Optional.of(why.get() + (filters.contains(LFS) ? hint : ""));
        }
        filters.stream().filter(name -> !name.equals(LFS)).forEach(name -> warnIfUsed(git, name));
        for (Submodule submodule : git.submodules()) {
            Optional<String> name = nameOf(submodule, git);
            Source inner = sourceOf(submodule, name, source, git);
            // A repository that was added by accident has no entry in .gitmodules, so no clone can have its files.
            if (why.isEmpty() && (name.isPresent() || !inner.gitDirectories().isEmpty())) {
                why = fill(tree.resolve(submodule.path()), inner, submodule.commit(), filters);
            }
        }
        return why;
    }

    private static GitCommand gitOf(Path repository, Path tree, String commit) {
        return new GitCommand(
                tree,
                List.of(
                        "GIT_DIR=" + repository.toAbsolutePath(),
                        "GIT_WORK_TREE=" + tree.toAbsolutePath(),
                        "GIT_DEFAULT_HASH=" + (commit.length() == SHA256_DIGITS ? "sha256" : "sha1"),
                        "GIT_CONFIG_NOSYSTEM=1",
                        "GIT_CONFIG_GLOBAL=/dev/null",
                        "GIT_CONFIG_PARAMETERS=",
                        "GIT_CONFIG_COUNT=0"));
    }

    private static void borrowObjects(Path repository, Source source) throws IOException {
        List<String> lenders = source.gitDirectories().stream()
                .map(directory -> directory.resolve("objects").toAbsolutePath())
                // A linked worktree has none. On macOS, the container may not see the directory at all.
                .filter(objects -> Files.notExists(objects.resolveSibling("commondir")))
                .map(Path::toString)
                .distinct()
                .toList();
        Files.write(repository.resolve("objects/info/alternates"), lenders);
    }

    private static String lackOfObjects(GitCommand git, Source source, String commit) {
        if (git.ask("cat-file", "-e", commit).isPresent()) {
            return "the partial clone " + source.directory() + " lacks files of the commit " + commit
                    + "; download them with: " + gitIn(source) + " archive " + commit + " >/dev/null";
        }
        String fix = Files.exists(source.directory().resolve(".git"))
                ? "download it with: " + gitIn(source) + " fetch origin " + commit
                : "at a commit that has this submodule, run: git submodule update --init --recursive";
        return "the submodule " + source.directory() + " lacks its commit " + commit + "; " + fix;
    }

    private static String gitIn(Source source) {
        return "git -C " + ShellWords.quoted(source.directory());
    }

    private void warnIfUsed(GitCommand git, String filter) {
        git.records("ls-files", "-z", "--", ":(attr:filter=" + filter + ")").stream()
                .findFirst()
                .ifPresent(file -> owner.warn("Warning: the git filter " + filter + " does not run for a revision, so "
                        + file + " is as it was committed."));
    }

    /** The name under which git keeps the submodule's repository, which stays when the submodule is moved. */
    private static Optional<String> nameOf(Submodule submodule, GitCommand git) {
        String ending = ".path\n" + submodule.path();
        return git.records("config", "-z", "--file", ".gitmodules", "--get-regexp", "^submodule\\.").stream()
                .filter(entry -> entry.endsWith(ending))
                .map(entry -> entry.substring(entry.indexOf('.') + 1, entry.length() - ending.length()))
                .findFirst();
    }

    private static Source sourceOf(Submodule submodule, Optional<String> name, Source outer, GitCommand git) {
        Path directory = outer.directory().resolve(submodule.path());
        List<Path> candidates = new ArrayList<>(List.of(directory.resolve(".git")));
        name.ifPresent(
                known -> outer.gitDirectories().forEach(each -> candidates.add(each.resolve("modules/" + known))));
        Stream<String> found = candidates.stream()
                .flatMap(candidate -> git.ask("rev-parse", "--resolve-git-dir", candidate.toString()).stream());
        return new Source(directory, found.map(Path::of).distinct().toList());
    }
}
