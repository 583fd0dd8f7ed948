package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.List;
import java.util.Map;

/**
 * The key {@code init} of an experiment: what the user knows better than any guess of {@code glomers init}.
 *
 * @param parameters by the names of parameters and fields
 * @param bodies by the names of operations
 */
public record InitHints(
        List<Yaml.Scalar> only,
        List<Yaml.Scalar> skip,
        Map<String, Yaml.Entry> parameters,
        Map<String, Yaml.Entry> bodies) {
    /** Reads the key if the experiment has it, and reports wrong values. */
    public static InitHints read(Yaml.Mapping experiment) {
        Yaml.Mapping keys = new Yaml.Mapping(
                experiment.position(), experiment.entries("init", "a map of only, skip, parameters and bodies"));
        keys.allowOnly(ExperimentKeys.INIT.names());
        return new InitHints(
                patterns(keys, "only"),
                patterns(keys, "skip"),
                keys.entries("parameters", "a map from names to values"),
                keys.entries("bodies", "a map from operations, such as POST /orders, to bodies"));
    }

    private static List<Yaml.Scalar> patterns(Yaml.Mapping keys, String key) {
        return keys.get(key).stream()
                .flatMap(list -> list.asList("a list of operations").stream())
                .flatMap(item -> item.asValue("an operation, such as POST /orders, /orders* or orders").stream())
                .toList();
    }
}
