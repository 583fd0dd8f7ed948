package dev.glomers.bench.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Finds flags that take one value but are given several. As in Maelstrom, the last value wins, so the others deserve a
 * warning.
 */
final class RepeatedFlags {
    private RepeatedFlags() {}

    /** Returns a warning for each such flag among the words before {@code --}. */
    static List<String> in(List<String> words, Map<String, OptionSpec> options) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        int next = 0;
        while (next < words.size()) {
            String[] parts = words.get(next++).split("=", 2);
            OptionSpec option = options.get(parts[0]);
            if (option == null || option.typeInfo().isBoolean() || (parts.length == 1 && next == words.size())) {
                continue;
            }
            String value = parts.length == 2 ? parts[1] : words.get(next++);
            if (!option.isMultiValue()) {
                values.computeIfAbsent(option.longestName(), name -> new ArrayList<>())
                        .add(value);
            }
        }

        List<String> warnings = new ArrayList<>();
        values.forEach((flag, given) -> {
            String last = given.get(given.size() - 1);
            List<String> ignored = given.stream()
                    .filter(value -> !value.equals(last))
                    .distinct()
                    .toList();
            if (!ignored.isEmpty()) {
                warnings.add(flag + " is given more than once, so the test uses the last value, " + last
                        + ", and ignores " + String.join(" and ", ignored) + ". Write " + flag + " once.");
            }
        });
        return warnings;
    }
}
