package dev.glomers.bench.sim;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Names several nodes in a sentence. */
public final class NodeNames {
    /** The role of the nodes of a test that has only one kind of them. Messages leave it out. */
    public static final String DEFAULT_ROLE = "node";

    private static final int MAX_NAMED = 8;

    private NodeNames() {}

    /**
     * The subject of a sentence: {@code Node n0}, {@code Nodes n0, n1 and n3}. The order is that of a test, with n2
     * before n10.
     */
    public static String subject(Collection<String> nodes) {
        List<String> sorted = nodes.stream()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        return (sorted.size() == 1 ? "Node " : "Nodes ") + list(sorted, MAX_NAMED);
    }

    /** {@code n0 and n1}, or {@code n0, n1 and 5 others} if at least two names are beyond the maximum. */
    public static String list(List<String> nodes, int maxNamed) {
        boolean isCut = nodes.size() > maxNamed + 1;
        List<String> first = nodes.subList(0, isCut ? maxNamed : nodes.size() - 1);
        String last = isCut ? nodes.size() - maxNamed + " others" : nodes.get(nodes.size() - 1);
        return first.isEmpty() ? last : String.join(", ", first) + " and " + last;
    }
}
