package dev.glomers.runner.archive;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The relatives of a commit that its repository knew when it was tested. A history needs them to order runs without that
 * repository. A count of ancestors or a date would not do, since a shallow clone or a squash changes them.
 *
 * @param commit abbreviated, like all its relatives
 */
public record Ancestry(String commit, Set<String> ancestors, Set<String> descendants) {
    /** How many ancestors and how many descendants a run keeps. */
    public static final int MAX_RELATIVES = 300;

    private static final int DIGITS = 10;
    private static final String ANCESTORS = "ancestors of ";
    private static final String DESCENDANTS = "descendants of ";

    public static Ancestry of(String hash, Collection<String> ancestors, Collection<String> descendants) {
        return new Ancestry(abbreviated(hash), abbreviated(ancestors), abbreviated(descendants));
    }

    /** What a run's provenance says about a commit. Runs of earlier releases know no relatives. */
    public static Ancestry in(Map<String, String> provenance, String hash) {
        String commit = abbreviated(hash);
        return new Ancestry(
                commit,
                hashesIn(provenance.getOrDefault(ANCESTORS + commit, "")),
                hashesIn(provenance.getOrDefault(DESCENDANTS + commit, "")));
    }

    /** A merged run has the lists of all its shards, with semicolons between them. */
    private static Set<String> hashesIn(String fact) {
        return new HashSet<>(List.of(fact.replace(";", "").split(" ", -1)));
    }

    private static String abbreviated(String hash) {
        return hash.substring(0, Math.min(DIGITS, hash.length()));
    }

    private static Set<String> abbreviated(Collection<String> hashes) {
        return hashes.stream().map(Ancestry::abbreviated).collect(Collectors.toCollection(TreeSet::new));
    }

    public void addTo(Map<String, String> provenance) {
        if (!ancestors.isEmpty()) {
            provenance.put(ANCESTORS + commit, String.join(" ", ancestors));
        }
        if (!descendants.isEmpty()) {
            provenance.put(DESCENDANTS + commit, String.join(" ", descendants));
        }
    }

    public static boolean isFact(String name) {
        return name.startsWith(ANCESTORS) || name.startsWith(DESCENDANTS);
    }

    /** False also if neither repository knew it. */
    public boolean isAncestorOf(Ancestry other) {
        return descendants.contains(other.commit) || other.ancestors.contains(commit);
    }
}
