package dev.glomers.bench.serial;

import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.serial.Ids;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the id in the result of a write: the field by which the workload's other requests address its resource. */
final class ResourceIds {
    private final RequestGraph graph;
    private final RoundClient client;
    private final Map<String, Optional<List<Object>>> paths = new TreeMap<>();

    ResourceIds(RequestGraph graph, RoundClient client) {
        this.graph = graph;
        this.client = client;
    }

    /**
     * Learns the path from a request's first result.
     *
     * @param captured that result, and the request's captures
     */
    void learn(String request, Map<String, @Nullable Object> captured) {
        if (!paths.containsKey(request)
                && !graph.get(request).isRead()
                && captured.get(request) instanceof Map<?, ?> result) {
            List<List<Object>> all = Ids.pathsIn(result);
            // A write may also use a version or a price, so the reads come first.
            Stream<List<Object>> used = graph.requests().values().stream()
                    .filter(user -> user.needs().contains(request) && client.resolves(user.name(), captured))
                    .sorted(Comparator.comparing(RoundClient.Outline::hasFixedUrl)
                            .thenComparing(user -> !user.isRead()))
                    .flatMap(user -> all.stream()
                            .filter(path -> !client.resolves(
                                    user.name(), Collections.singletonMap(request, without(result, path)))));
            // A capture from a header has a number as a text.
            List<String> texts = captured.values().stream().map(String::valueOf).toList();
            Stream<List<Object>> ofCaptures = all.stream()
                    .filter(path ->
                            texts.contains(String.valueOf(Ids.at(result, path).orElseThrow())));
            paths.put(request, Stream.concat(used, ofCaptures).findFirst());
        }
    }

    /** Empty if no request uses a field of this one's result. */
    Optional<List<Object>> pathIn(String request) {
        return paths.getOrDefault(request, Optional.empty());
    }

    private static Map<?, ?> without(Map<?, ?> result, List<Object> path) {
        Map<Object, Object> rest = new LinkedHashMap<>(result);
        if (rest.remove(path.get(0)) instanceof Map<?, ?> inner) {
            rest.put(path.get(0), without(inner, path.subList(1, path.size())));
        }
        return rest;
    }
}
