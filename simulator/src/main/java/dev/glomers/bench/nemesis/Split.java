package dev.glomers.bench.nemesis;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A way in which a partition can divide a group of nodes. docs/faults.md describes each. */
public enum Split {
    ONE("one", "of one node"),
    MINORITY_THIRD("minority-third", "of a small minority"),
    HALVES("majority", "into halves"),
    RING("majorities-ring", "into a ring"),
    LINK("link", "of one link"),
    BRIDGE("bridge", "with a bridge"),
    ALL("all", "of all nodes");

    private final String label;
    private final String words;

    Split(String label, String words) {
        this.label = label;
        this.words = words;
    }

    /** Follows the word "partition". */
    public String words() {
        return words;
    }

    /** The name in histories and scenarios. */
    Keyword keyword() {
        return Keyword.of(label);
    }

    /** The shape that the invocation of a partition names. */
    public static Optional<Split> of(Op invocation) {
        Object keyword = invocation.value() instanceof List<?> oneWay ? oneWay.get(0) : invocation.value();
        return Arrays.stream(values())
                .filter(split -> split.keyword().equals(keyword))
                .findFirst();
    }
}
