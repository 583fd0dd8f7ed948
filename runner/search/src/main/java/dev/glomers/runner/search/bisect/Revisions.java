package dev.glomers.runner.search.bisect;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The two ends of a bisection, as the user named them and as hashes. */
public record Revisions(String good, String goodCommit, String bad, String badCommit) {
    /** How many runs to search for one that passed. */
    private static final int MAX_RUNS = 200;

    /**
     * Finds the commits of the two ends.
     *
     * @param named the good end; if it is empty, the newest run in the archive in which all cells passed decides
     * @throws UserError if git does not know a revision, or if there is no good end before the bad one
     */
    public static Revisions of(
            Optional<String> named, String bad, Experiment experiment, NodeInGit first, Archive archive) {
        String badCommit = commit("--bad", bad, first);
        if (named.isPresent()) {
            String good = named.get();
            String goodCommit = commit("--good", good, first);
            String fork =
                    Git.ask(first.folder(), "merge-base", goodCommit, badCommit).orElse(badCommit);
            if (fork.equals(badCommit)) {
                throw new UserError("--good: found " + good + ", which is not older than " + bad
                        + "\n    expected a revision before it");
            }
            String name = fork.equals(goodCommit) ? good : "the commit at which " + good + " branched off";
            return new Revisions(name, fork, bad, badCommit);
        }
        Set<String> ids = experiment.cells().stream().map(Cell::id).collect(Collectors.toSet());
        String found = lastGood(archive, experiment.name(), ids, first, badCommit)
                .orElseThrow(() -> new UserError("--good: found no run in " + archive.folder() + " in which "
                        + (ids.size() == 1
                                ? "this configuration"
                                : ids.size() == 2 ? "both configurations" : "all " + ids.size() + " configurations")
                        + " passed, from an earlier commit of " + first.folder()
                        + "\n    name a revision that passed: --good v1.0"));
        return new Revisions("the last run that passed", found, bad, badCommit);
    }

    /** The hash of the revision that the user wrote behind this flag. */
    public static String commit(String flag, String revision, NodeInGit node) {
        return node.commit(revision)
                .orElseThrow(() -> new UserError(flag + ": found \"" + revision + "\", which git does not know in "
                        + node.folder() + "\n    expected a revision, such as v1.0, HEAD~20 or 3f2a1bc; git log"
                        + " --oneline lists them"));
    }

    /** The commit of the node in the newest run in which all of these cells passed. */
    private static Optional<String> lastGood(
            Archive archive, String experiment, Set<String> cells, NodeInGit node, String badCommit) {
        return archive.runsOf(experiment).stream()
                .limit(MAX_RUNS)
                .filter(run -> hasPassed(run, cells))
                .flatMap(run -> Archive.manifest(run).provenance().entrySet().stream())
                .filter(fact -> fact.getKey().matches("node .*-commit"))
                .map(Map.Entry::getValue)
                // A node in another repository, or one with changed files, has no such commit here.
                .filter(commit ->
                        !commit.equals(badCommit) && node.commit(commit).isPresent())
                .filter(commit -> Git.ask(node.folder(), "merge-base", "--is-ancestor", commit, badCommit)
                        .isPresent())
                .findFirst();
    }

    private static boolean hasPassed(Path run, Set<String> cells) {
        return IfReadable.get(() -> Archive.read(run)).stream()
                        .flatMap(read -> read.cells().stream())
                        .filter(cell -> cells.contains(cell.id()) && cell.outcome() == Outcome.PASSED)
                        .count()
                == cells.size();
    }
}
