package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.search.bisect.Revisions;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The revision with which a gate compares the working tree.
 *
 * @param nodes one for each test
 */
record BaseRevision(String name, List<NodeInGit> nodes) {
    private static final String AUTO = "auto";
    private static final String HEAD = "HEAD";
    private static final String PREVIOUS = "HEAD~1";
    private static final List<String> MAIN_BRANCHES =
            List.of("origin/HEAD", "origin/main", "origin/master", "main", "master");
    private static final int SHORT_HASH = 12;

    /**
     * Finds the revision that the user has named. Empty for {@code auto} if no commit has the node yet.
     *
     * @param build the script of {@code --build}; may be empty
     * @throws UserError if the revision does not exist, or lacks a node
     */
    static Optional<BaseRevision> of(String wanted, List<Cell> tests, String build) {
        List<NodeInGit> nodes = new ArrayList<>();
        for (Cell test : tests) {
            Optional<NodeInGit> node = NodeInGit.of(test, build);
            if (node.isEmpty() && !isOfWorkingTree(test)) {
                throw error(
                        "no node of your working tree in the configuration " + test.id(),
                        "name one with --node ./my-node, or pick other configurations with --only");
            }
            if (node.isEmpty()) {
                return withoutCommits(wanted, "that your node is in no git repository", "run git init, and commit it");
            }
            nodes.add(node.get());
        }
        if (nodes.get(0).commit(HEAD).isEmpty()) {
            return withoutCommits(wanted, "no commit in " + nodes.get(0).folder(), "commit your node first");
        }
        if (wanted.equals(AUTO)) {
            return latestWork(nodes.get(0)).stream()
                    .map(name -> new BaseRevision(name, nodes))
                    .filter(base -> base.missingNode().isEmpty())
                    .findFirst();
        }
        BaseRevision base = new BaseRevision(wanted, nodes);
        base.missingNode().ifPresent(node -> {
            throw error(
                    "that " + wanted + " lacks your node " + node.command().label() + " in " + node.folder(),
                    "name a revision that has it. If git ignores the program, name its project, or add --build COMMAND");
        });
        return Optional.of(base);
    }

    private static boolean isOfWorkingTree(Cell test) {
        return test.node() instanceof NodeSpec.Command
                && test.setup()
                        .flatMap(NodeSetup::build)
                        .flatMap(NodeSetup.NodeBuild::revision)
                        .isEmpty();
    }

    private static Optional<BaseRevision> withoutCommits(String wanted, String found, String fix) {
        if (wanted.equals(AUTO)) {
            return Optional.empty();
        }
        throw error(found, fix + ", or leave out " + GateOption.AGAINST);
    }

    /** The possible bases, the best one first: where the branch has left the main one, and what came before the last change. */
    private static List<String> latestWork(NodeInGit node) {
        List<String> bases = new ArrayList<>();
        MAIN_BRANCHES.stream()
                .flatMap(branch -> Git.ask(node.folder(), "merge-base", HEAD, branch).stream())
                .findFirst()
                .filter(fork -> !node.commit(HEAD).equals(Optional.of(fork)))
                .ifPresent(fork -> bases.add(fork.substring(0, SHORT_HASH)));
        boolean isCommitted = !Git.isDirty(node.folder(), false).orElse(false);
        // A shallow clone hides the previous commit. That is an error, since the gate would compare HEAD with itself.
        if (isCommitted && (node.commit(PREVIOUS).isPresent() || isShallow(node))) {
            bases.add(PREVIOUS);
        }
        bases.add(HEAD);
        return bases;
    }

    private static boolean isShallow(NodeInGit node) {
        return Git.ask(node.folder(), "rev-parse", "--is-shallow-repository").equals(Optional.of("true"));
    }

    private String commitOf(NodeInGit node) {
        if (node.commit(name).isEmpty() && isShallow(node)) {
            throw error(
                    "\"" + name + "\", which the shallow clone " + node.folder() + " lacks",
                    "fetch that revision, or all of them with git fetch --unshallow; on GitHub, give actions/checkout"
                            + " fetch-depth: 0");
        }
        return Revisions.commit(GateOption.AGAINST, name, node);
    }

    /** Git need not be asked again for each configuration of a node. */
    private Stream<NodeInGit> distinctNodes() {
        return CellGroup.by(
                        nodes,
                        node -> List.of(
                                node.folder(),
                                node.command().executable(),
                                node.command().mainFile()))
                .values()
                .stream()
                .map(alike -> alike.get(0));
    }

    private Optional<NodeInGit> missingNode() {
        return distinctNodes().filter(node -> !node.isIn(commitOf(node))).findFirst();
    }

    /** Whether the working tree has the same files, so that there is nothing to compare. */
    boolean isUnchanged() {
        return distinctNodes().allMatch(node -> node.hasFilesOf(commitOf(node)));
    }

    String commit() {
        return commitOf(nodes.get(0));
    }

    /** {@code origin/main (3f2a1bc94d07)}. */
    String describe() {
        String hash = commit().substring(0, SHORT_HASH);
        return commit().startsWith(name) ? hash : name + " (" + hash + ")";
    }

    /** The tests with the nodes of this revision. */
    List<Cell> testsAtBase() {
        Map<Path, String> commits = new TreeMap<>();
        return nodes.stream()
                .map(node -> node.at(name, commits.computeIfAbsent(node.folder(), first -> commitOf(node))))
                .toList();
    }

    List<Cell> testsInWorkingTree() {
        return nodes.stream().map(NodeInGit::inWorkingTree).toList();
    }

    /** The same revision for the tests that an engine has kept of these, and perhaps adapted. */
    BaseRevision only(List<Cell> kept) {
        Map<String, NodeInGit> byId =
                nodes.stream().collect(Collectors.toMap(node -> node.cell().id(), node -> node));
        List<NodeInGit> some = new ArrayList<>();
        for (Cell test : kept) {
            NodeInGit node = Objects.requireNonNull(byId.get(test.id()));
            some.add(new NodeInGit(test, node.command(), node.setup(), node.prefix()));
        }
        return new BaseRevision(name, some);
    }

    private static UserError error(String found, String fix) {
        return new UserError(GateOption.AGAINST + ": found " + found + "\n    " + fix);
    }
}
