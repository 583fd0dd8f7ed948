package dev.glomers.runner.cli;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Adapts a {@link FirstExperiment} to its generated workload. A key whose value the user has changed stays. */
final class HuntingExperiment {
    private static final String QUESTION = "question: Does the API keep its data under concurrent requests and faults?";

    private final List<String> lines;
    private final Yaml.Mapping root;

    private HuntingExperiment(String text) {
        this.lines = text.lines().toList();
        this.root = (Yaml.Mapping) new YamlReader(new Problems("")).read(text).orElseThrow();
    }

    static String of(String text) {
        return new HuntingExperiment(text).adapted();
    }

    private String adapted() {
        List<String> keys = List.copyOf(root.entries().keySet());
        List<String> result = new ArrayList<>(lines.subList(0, line(keys.get(0))));
        for (int i = 0; i < keys.size(); i++) {
            int from = i == 0 ? line(keys.get(0)) : firstComment(keys.get(i));
            int to = i + 1 < keys.size() ? firstComment(keys.get(i + 1)) : lines.size();
            result.addAll(replacement(keys.get(i)).orElse(lines.subList(from, to)));
        }
        return String.join("\n", result) + "\n";
    }

    /** The lines that replace a key and the comment above it; empty if they stay. */
    private Optional<List<String>> replacement(String key) {
        return switch (key) {
            case "question" ->
                replacementIf(
                        root.get(key).orElseThrow() instanceof Yaml.Scalar question
                                && question.text().equals(FirstExperiment.PLACEHOLDER_QUESTION),
                        QUESTION);
            case "expectations" ->
                replacementIf("unknown".equals(scalars(root, key).get("verdict")));
            case "options" -> replacementIf(scalars(root, key).equals(FirstExperiment.PLACEHOLDER_OPTIONS));
            default -> Optional.empty();
        };
    }

    private static Optional<List<String>> replacementIf(boolean isPlaceholder, String... lines) {
        return isPlaceholder ? Optional.of(List.of(lines)) : Optional.empty();
    }

    /** The entries of the map below this key. A value that is no scalar becomes an empty text. */
    private static Map<String, String> scalars(Yaml.Mapping parent, String key) {
        if (!(parent.get(key).orElse(null) instanceof Yaml.Mapping map)) {
            return Map.of();
        }
        return map.entries().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> entry.getValue().value() instanceof Yaml.Scalar scalar ? scalar.text() : ""));
    }

    private int line(String key) {
        return root.key(key).at().line() - 1;
    }

    private int firstComment(String key) {
        int first = line(key);
        while (first > 0 && lines.get(first - 1).startsWith("#")) {
            first--;
        }
        return first;
    }
}
