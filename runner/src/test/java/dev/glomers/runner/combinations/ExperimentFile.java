package dev.glomers.runner.combinations;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.ObjectMapper;

/** The experiment of a combination. It is written as JSON, which is also YAML. */
final class ExperimentFile {
    static final String NAME = "pairs.yaml";

    private final Map<String, Object> keys = new TreeMap<>();
    private final Map<String, Object> matrix = new TreeMap<>();
    private final Map<String, Object> nodeKeys = new TreeMap<>();
    private final Map<String, Object> nodes = new TreeMap<>();
    private final Combination combination;
    private final Path home;

    ExperimentFile(Combination combination, Path home) {
        this.combination = combination;
        this.home = home;
        combination.input().addTo(this, home, combination.way() == Way.NODE_FLAG);
        combination.axis().vary(this, combination.form().program());
    }

    void put(String key, Object value) {
        keys.put(key, value);
    }

    void putInNode(String key, Object value) {
        nodeKeys.put(key, value);
    }

    void addAxis(String name, List<String> values) {
        matrix.put(name, values);
    }

    /** Adds the node, with one more argument, as an entry of {@code nodes}. */
    void addNode(String name, String argument, String value) {
        Map<Object, Object> arguments = new TreeMap<>((Map<?, ?>) nodeKeys.getOrDefault("args", Map.of()));
        arguments.put(argument, value);
        Map<String, Object> further = new TreeMap<>(nodeKeys);
        further.put("args", arguments);
        nodes.put(name, combination.form().with(further));
    }

    void write(boolean searchesForRaces) throws IOException {
        // An example takes no time to start, so only a longer test leaves time to interrupt it.
        boolean isLong = combination.form() == Form.EXAMPLE
                && combination.engine() == Engine.SIMULATOR
                && combination.interruption() == Interruption.IN_TESTS;
        Map<String, Object> options =
                new TreeMap<>(Map.of("node-count", 1, "time-limit", 1, "rate", isLong ? 1000 : 10));
        options.keySet().removeAll(matrix.keySet());
        Map<String, Object> all = new TreeMap<>(Map.of(
                "question",
                "Are the ids unique?",
                "workload",
                "unique-ids",
                "options",
                options,
                "repeats",
                1,
                "race-tests",
                searchesForRaces));
        all.put(
                nodes.isEmpty() ? "node" : "nodes",
                nodes.isEmpty() ? combination.form().with(nodeKeys) : nodes);
        if (!matrix.isEmpty()) {
            all.put("matrix", matrix);
        }
        all.putAll(keys);
        new ObjectMapper().writeValue(home.resolve(NAME).toFile(), all);
    }
}
