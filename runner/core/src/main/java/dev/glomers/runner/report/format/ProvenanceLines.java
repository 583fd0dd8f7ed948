package dev.glomers.runner.report.format;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Ancestry;
import dev.glomers.runner.archive.Annotation;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestedCommits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Describes for people where a run came from: the versions of the nodes and of Glomers, and the machine. */
public final class ProvenanceLines {
    private static final int HASH_LENGTH = 7;

    private ProvenanceLines() {}

    /**
     * Which version was tested: {@code my-node 3f2a91c} for a node of the user, and {@code 0f4104e} for our programs.
     * If files had been changed since that commit, the hash of the node's file follows:
     * {@code my-node 3f2a91c+d41d8cd}. Without a commit, it is {@code my-node (file d41d8cd)}.
     */
    public static String version(SortedMap<String, String> provenance) {
        return nodes(provenance).orElseGet(() -> commit(provenance));
    }

    /** {@code commit 0f4104e}, or {@code my-node 3f2a91c}, and the user's label; empty if nothing is known. */
    public static String inWords(SortedMap<String, String> provenance) {
        String commit = commit(provenance);
        String version = nodes(provenance).orElse(commit.isEmpty() ? "" : "commit " + commit);
        return version.isEmpty() || label(provenance).isEmpty()
                ? version + label(provenance)
                : version + ", " + label(provenance);
    }

    private static String commit(SortedMap<String, String> provenance) {
        String commit = brief(provenance.getOrDefault("git-commit", ""));
        String dirty = provenance.get("git-dirty");
        // The build of an image may know its commit, but not whether files had changed.
        boolean isUnsure = dirty == null && !commit.isEmpty();
        return commit + (isUnsure ? "?" : "true".equals(dirty) ? "+" : "");
    }

    /** The versions of the user's nodes, if there are any. */
    private static Optional<String> nodes(SortedMap<String, String> provenance) {
        TestedCommits tested = new TestedCommits(provenance);
        List<String> nodes = tested.nodes();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String name = nodes.size() == 1 ? nodes.get(0) : nodes.size() + " programs";
        String node = TestedCommits.NODE + name;
        String hash = provenance.getOrDefault(node + "-sha256", provenance.getOrDefault(node + "-sha256-as-built", ""));
        Optional<TestedCommits.Commit> commit = tested.ofAllNodes();
        if (commit.isEmpty()) {
            return Optional.of(name + (hash.isEmpty() ? "" : " (file " + brief(hash) + ")"));
        }
        boolean isDirty = commit.get().isDirty().orElse(false);
        return Optional.of(name + " " + brief(commit.get().hash()) + (isDirty ? "+" + brief(hash) : ""));
    }

    /** A fact about the commit of the user's nodes, by the end of its name. Empty unless they all agree in it. */
    public static Optional<String> ofCommit(SortedMap<String, String> provenance, String ending) {
        List<String> values = provenance.entrySet().stream()
                .filter(fact ->
                        fact.getKey().startsWith("node ") && fact.getKey().endsWith(ending))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
        return values.size() == 1 ? Optional.of(values.get(0)) : Optional.empty();
    }

    private static String brief(String hash) {
        return hash.substring(0, Math.min(HASH_LENGTH, hash.length()));
    }

    /** The user's own words for a run, in quotes; empty if there are none. */
    public static String label(SortedMap<String, String> provenance) {
        String label = Annotation.LABEL.in(provenance);
        return label.isEmpty() ? "" : '"' + label + '"';
    }

    /** The label and the note that the run has, as in {@code Label: chosen}. */
    public static List<String> annotations(SortedMap<String, String> provenance) {
        return Stream.of(Annotation.values())
                .filter(annotation -> !annotation.in(provenance).isEmpty())
                .map(annotation -> (annotation == Annotation.LABEL ? "Label: " : "Note: ") + annotation.in(provenance))
                .toList();
    }

    public static String command(RunManifest manifest) {
        return "glomers " + ShellWords.join(manifest.argv());
    }

    /** Facts by name, the most important first. */
    public static Map<String, String> of(RunManifest manifest) {
        Map<String, String> facts = new LinkedHashMap<>();
        for (Annotation annotation : Annotation.values()) {
            facts.put(annotation.label(), annotation.in(manifest.provenance()));
        }
        facts.values().removeIf(String::isEmpty);
        facts.put("harness", HarnessKind.shown(manifest.harness()));
        String engine = EngineNames.shown(manifest.engine(), manifest.harness());
        String place = EngineNames.place(manifest.engine())
                .filter(any -> engine.equals(EngineNames.MAELSTROM))
                .map(words -> " " + words)
                .orElse("");
        facts.put("engine", engine + place + " (" + manifest.engineReason() + ")");
        facts.put("seed", Long.toString(manifest.seed()));
        facts.put("started", manifest.start().truncatedTo(ChronoUnit.SECONDS).toString());
        if (manifest.end() != null) {
            facts.put("took", Numbers.duration(Duration.between(manifest.start(), manifest.end())));
        }
        facts.put("run", manifest.experiment() + "/" + manifest.runId());
        facts.put("command", command(manifest));
        facts.putAll(manifest.provenance());
        // Only this machine has these paths, and the commands on the pages of cells contain them.
        facts.keySet().removeIf(fact -> fact.equals(RunManifest.FOLDER) || RunInputs.isFact(fact));
        facts.keySet().removeIf(Ancestry::isFact);
        return facts;
    }
}
