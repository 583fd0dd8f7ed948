package dev.glomers.bench.check;

import dev.glomers.bench.support.store.TestMap;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Ratio;
import dev.glomers.checkers.elle.ConsistencyModels;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options of a test, read from its store.
 *
 * @param file the file that contains the options
 * @param workload one of {@link Checkers#workloads}, or what the flag {@code -w} takes for another one
 * @param availability as in {@code --availability}: {@code total}, {@code 0.9}
 * @param consistencyModels Elle's names; at least one
 * @param strict whether the strict checks apply. Only a store of the simulator can say that they do not
 * @param nodes the ids of the nodes, in order; empty if unknown
 * @param clientNodes the nodes to which clients send requests; fewer than all if some roles serve no clients
 * @param concurrency the number of clients; 0 if unknown
 */
public record StoredOptions(
        Path file,
        String workload,
        Optional<String> availability,
        List<String> consistencyModels,
        boolean strict,
        List<String> nodes,
        List<String> clientNodes,
        int concurrency) {
    /** A YAML file, or a class in a jar. */
    private static final Pattern OWN_WORKLOAD = Pattern.compile(".*[.](ya?ml|jar:.+)");

    /** Reads the options from Jepsen's test map. Empty if Maelstrom did not run the test. */
    static Optional<StoredOptions> of(TestMap test) {
        Object workload = Edn.at(test.entries(), "workload");
        // The path of a workload that is not Maelstrom's, or a name.
        String named = workload instanceof String path
                ? test.file().resolveSibling(path).toString()
                : name(workload);
        // Other Jepsen tests may name their workloads with strings, too.
        boolean isOwn =
                workload instanceof String path && OWN_WORKLOAD.matcher(path).matches();
        if (!isOwn && !Checkers.workloads().contains(named)) {
            return Optional.empty();
        }
        List<String> models = list(test, "consistency-models", StoredOptions::name);
        boolean areKnown = !models.isEmpty() && ConsistencyModels.names().containsAll(models);
        return Optional.of(new StoredOptions(
                test.file(),
                named,
                Optional.of(name(Edn.at(test.entries(), "availability")))
                        .filter(text -> Availability.parse(text).isPresent()),
                areKnown ? models : ConsistencyModels.DEFAULT,
                !Boolean.FALSE.equals(Edn.at(test.entries(), "strict")),
                list(test, "nodes", String::valueOf),
                clientNodes(test),
                Edn.at(test.entries(), "concurrency") instanceof Long count ? count.intValue() : 0));
    }

    static List<String> clientNodes(TestMap test) {
        List<String> named = list(test, "client-nodes", String::valueOf);
        return named.isEmpty() ? list(test, "nodes", String::valueOf) : named;
    }

    private static List<String> list(TestMap test, String key, Function<Object, String> name) {
        return Edn.at(test.entries(), key) instanceof List<?> list
                ? list.stream().map(name).toList()
                : List.of();
    }

    /** A keyword's name, or a number; empty for anything else. */
    private static String name(@Nullable Object value) {
        boolean isNumber = value instanceof Number || value instanceof Ratio;
        return value instanceof Keyword keyword ? keyword.name() : isNumber ? Edn.write(value) : "";
    }

    public CheckOptions options() {
        return new CheckOptions(
                availability.flatMap(Availability::parse).orElse(new Availability.Any()), consistencyModels, strict);
    }
}
