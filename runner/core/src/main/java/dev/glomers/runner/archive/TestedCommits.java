package dev.glomers.runner.archive;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads from a run's provenance which commits it has tested. The fact {@code git-commit} belongs to the experiment's file, which may
 * be one of ours, so it counts only for nodes that are no programs of the user.
 */
public record TestedCommits(SortedMap<String, String> provenance) {
    /** Each fact about a node is called {@code node NAME}, followed by an ending. */
    public static final String NODE = "node ";

    public static final String COMMIT = "-commit";

    /** Follows the hash of a commit if files had been changed. */
    public static final String DIRTY = "-dirty";

    private static final Pattern FACT = Pattern.compile(NODE + "(.*?)-(commit|sha256|sha256-as-built)");

    /** @param isDirty empty if that is not known */
    public record Commit(String hash, Optional<Boolean> isDirty) {}

    /** The names of the user's nodes. */
    public List<String> nodes() {
        // Runs of older versions don't know the commits of all nodes.
        boolean knowsNodes = provenance.containsKey(RunManifest.FOLDER);
        return provenance.keySet().stream()
                .filter(name -> knowsNodes && name.startsWith(NODE))
                .map(FACT::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .distinct()
                .toList();
    }

    /** Empty if the node is in no repository. */
    public Optional<Commit> ofNode(String name) {
        return Optional.ofNullable(provenance.get(NODE + name + COMMIT))
                .map(fact -> new Commit(fact.replace(DIRTY, ""), Optional.of(fact.endsWith(DIRTY))));
    }

    /** The one commit of the user's nodes. Empty if they have none, or several. */
    public Optional<Commit> ofAllNodes() {
        return sharedBy(nodes());
    }

    private Optional<Commit> sharedBy(List<String> names) {
        List<Optional<Commit>> commits =
                names.stream().map(this::ofNode).distinct().toList();
        return commits.size() == 1 ? commits.get(0) : Optional.empty();
    }

    public Optional<Commit> ofRun() {
        return nodes().isEmpty() ? ofExperiment() : ofAllNodes();
    }

    /** The commit of the node in the test with these parameters. */
    public Optional<Commit> ofTest(Map<String, String> parameters) {
        List<String> nodes = nodes();
        String entry = parameters.getOrDefault("node", "");
        String command = parameters.getOrDefault("command", "");
        if (nodes.contains(entry)) {
            return ofNode(entry);
        }
        if (nodes.isEmpty()
                || (command.isEmpty() && !parameters.getOrDefault("program", "").isEmpty())) {
            return ofExperiment();
        }
        if (!entry.isEmpty()) {
            return Optional.empty();
        }
        List<String> words =
                Stream.of(command.split(" ", -1)).map(TestedCommits::fileName).toList();
        List<String> named =
                nodes.stream().filter(node -> words.contains(fileName(node))).toList();
        return sharedBy(named.isEmpty() ? nodes : named);
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private Optional<Commit> ofExperiment() {
        Optional<Boolean> isDirty =
                Optional.ofNullable(provenance.get("git-dirty")).map("true"::equals);
        return Optional.ofNullable(provenance.get("git-commit")).map(hash -> new Commit(hash, isDirty));
    }
}
