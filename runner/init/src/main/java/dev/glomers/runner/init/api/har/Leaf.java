package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A string or a number within a JSON value.
 *
 * @param steps the keys and indexes that lead to it
 */
record Leaf(List<String> steps, String text) {
    private static final Pattern PLAIN_STEP = Pattern.compile("\\w([\\w-]*\\w)?");

    static List<Leaf> all(JsonNode root) {
        List<Leaf> leaves = new ArrayList<>();
        collect(root, List.of(), leaves);
        return leaves;
    }

    private static void collect(JsonNode node, List<String> steps, List<Leaf> leaves) {
        if (node.isString() || node.isNumber()) {
            leaves.add(new Leaf(steps, Values.text(node)));
        }
        node.forEachEntry((name, child) -> collect(child, below(steps, name), leaves));
        for (int index = 0; node.isArray() && index < node.size(); index++) {
            collect(node.get(index), below(steps, index), leaves);
        }
    }

    static List<String> below(List<String> steps, Object step) {
        return Stream.concat(steps.stream(), Stream.of(step.toString())).toList();
    }

    /** The steps without the indexes. */
    List<String> keys() {
        return steps.stream()
                .filter(step -> !step.chars().allMatch(Character::isDigit))
                .toList();
    }

    /** The name of its field, or of the list that it is in. */
    String name() {
        List<String> keys = keys();
        return keys.isEmpty() ? "" : keys.get(keys.size() - 1);
    }

    boolean isInList() {
        return keys().size() < steps.size();
    }

    /** The variable for this part of a response; empty if a workload cannot name it. */
    Optional<String> variable() {
        return steps.stream().allMatch(PLAIN_STEP.asMatchPredicate())
                ? Optional.of("$reply" + steps.stream().map(step -> "." + step).collect(Collectors.joining()))
                : Optional.empty();
    }
}
