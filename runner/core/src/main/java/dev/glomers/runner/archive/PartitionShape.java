package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.List;
import java.util.function.BiPredicate;

/** The shape of a partition. It follows from the links that were cut, so it means the same on every engine. */
public enum PartitionShape implements Labeled {
    /** Jepsen's partition of less than a third of three nodes is of this kind. */
    NO_CUT("no link cut"),
    ONE_LINK("one link cut"),
    ONE_NODE("one node cut off"),
    MINORITY("a minority cut off"),
    HALVES("two equal halves"),
    SEVERAL_PARTS("three or more parts"),
    /** Some node reaches all others, which do not all reach each other. */
    BRIDGE("bridge"),
    /** Every node hears a majority, and none hears all nodes. */
    RING("ring"),
    ONE_WAY("links cut in one direction"),
    @JsonEnumDefaultValue
    IRREGULAR("irregular");

    private final String words;

    PartitionShape(String words) {
        this.words = words;
    }

    public String words() {
        return words;
    }

    /** @param passes whether messages get from the first node to the second */
    public static PartitionShape of(List<String> nodes, BiPredicate<String, String> passes) {
        int count = nodes.size();
        List<List<String>> heard = nodes.stream()
                .map(to -> nodes.stream().filter(from -> passes.test(from, to)).toList())
                .toList();
        long hearingAll =
                heard.stream().filter(senders -> senders.size() == count).count();
        if (hearingAll == count) {
            return NO_CUT;
        }
        if (hearingAll == 0 && heard.stream().allMatch(senders -> 2 * senders.size() > count)) {
            return RING;
        }
        boolean isSymmetric = nodes.stream()
                .allMatch(from -> nodes.stream().allMatch(to -> passes.test(from, to) == passes.test(to, from)));
        if (!isSymmetric) {
            return ONE_WAY;
        }
        if (hearingAll > 0) {
            return hearingAll == count - 2 ? ONE_LINK : BRIDGE;
        }
        List<Integer> parts = heard.stream().distinct().map(List::size).sorted().toList();
        boolean areDisjoint = parts.stream().mapToInt(Integer::intValue).sum() == count;
        return areDisjoint ? ofParts(parts) : IRREGULAR;
    }

    private static PartitionShape ofParts(List<Integer> ascendingSizes) {
        if (ascendingSizes.size() > 2) {
            return SEVERAL_PARTS;
        }
        if (ascendingSizes.get(0).equals(ascendingSizes.get(1))) {
            return HALVES;
        }
        return ascendingSizes.get(0) == 1 ? ONE_NODE : MINORITY;
    }
}
