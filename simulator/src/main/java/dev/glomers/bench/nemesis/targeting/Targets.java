package dev.glomers.bench.nemesis.targeting;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Draws the nodes that a fault hits, like {@code db-nodes} of jepsen.nemesis.combined: nil means a random subset that
 * is not empty, and {@code :minority-third} less than a third of the nodes. In a small cluster, a minority can be
 * empty.
 */
public record Targets(List<String> nodes, RandomGenerator random) {
    public static final Keyword ONE = Keyword.of("one");
    public static final Keyword MINORITY = Keyword.of("minority");
    public static final Keyword MAJORITY = Keyword.of("majority");
    public static final Keyword ALL = Keyword.of("all");

    private static final List<@Nullable Keyword> SPECS = Collections.unmodifiableList(
            Arrays.asList(null, ONE, Keyword.of("minority-third"), MINORITY, MAJORITY, ALL));

    public static List<String> kinds() {
        return SPECS.stream().map(Edn::write).toList();
    }

    /** The kind of target that so many of all nodes are. */
    public static Keyword kindOf(int count, int all) {
        if (count == 1 || count == all) {
            return count == 1 ? ONE : ALL;
        }
        return 2 * count > all ? MAJORITY : MINORITY;
    }

    public static @Nullable Keyword draw(Seed seed) {
        return SPECS.get(seed.below(SPECS.size()));
    }

    /** @param needsNode whether to draw {@code :one} in place of a minority that has no node in this cluster */
    @Nullable
    public Keyword draw(boolean needsNode, Seed seed) {
        Keyword spec = draw(seed);
        return needsNode && new Targets(nodes, seed.stream()).of(spec).isEmpty() ? ONE : spec;
    }

    /** Draws nodes by a kind of target, in the order of all nodes. If a list of nodes is given, returns these. */
    public List<String> of(@Nullable Object spec) {
        if (spec instanceof List<?> given) {
            return given.stream().map(String::valueOf).toList();
        }
        String kind = spec instanceof Keyword keyword ? keyword.name() : String.valueOf(spec);
        int n = nodes.size();
        return switch (kind) {
            case "null" -> some(1 + random.nextInt(n));
            case "one" -> some(1);
            case "minority-third" -> some((n - 1) / 3);
            case "minority" -> some(n / 2);
            case "majority" -> some(n / 2 + 1);
            case "all" -> nodes;
            default -> throw new IllegalStateException("no such kind of target: " + spec);
        };
    }

    private List<String> some(int count) {
        List<String> chosen = shuffled(nodes, random).subList(0, count);
        List<String> ordered = new ArrayList<>(nodes);
        ordered.retainAll(chosen);
        return ordered;
    }

    /** The Fisher-Yates shuffle. */
    public static List<String> shuffled(List<String> nodes, RandomGenerator random) {
        List<String> copy = new ArrayList<>(nodes);
        for (int i = copy.size() - 1; i > 0; i--) {
            Collections.swap(copy, i, random.nextInt(i + 1));
        }
        return copy;
    }
}
