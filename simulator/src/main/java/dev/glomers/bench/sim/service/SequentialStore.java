package dev.glomers.bench.sim.service;

import dev.glomers.bench.sim.service.Services.Service;
import dev.glomers.bench.sim.service.StaleReads.Age;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers from a random one of the last states, but never from an older one than the client has seen. If an operation
 * would change that state, it runs on the newest state instead. So all operations have one order, which includes the
 * order of each client, but a client may see the past. Even a write may see the past, if it does not change the old
 * state. With a single state, the service is linearizable.
 *
 * <p>Maelstrom 0.2.4 has a bug here: it also draws states that it no longer keeps, and its ring buffer then wraps around
 * to a kept one. So a client that is more than 32 changes behind may see an older state after a newer one. The simulator
 * does the same.
 */
final class SequentialStore implements Service {
    private final int kept;
    private final RandomGenerator random;
    /** The values of each key in the last states, by the number of the first state with that value. */
    private final Map<JsonNode, NavigableMap<Long, JsonNode>> values = new LinkedHashMap<>();
    /** The number of the newest state, from 0. */
    private long newest;
    /** The number of the newest state that each client has seen. */
    private final Map<String, Long> seen = new TreeMap<>();

    SequentialStore(int kept, RandomGenerator random) {
        this.kept = kept;
        this.random = random;
    }

    @Override
    public Optional<ObjectNode> answer(String client, ObjectNode body, Age age) {
        long oldest = seen.getOrDefault(client, 0L);
        long drawn = switch (age) {
            case RANDOM -> oldest + random.nextLong(newest - oldest + 1);
            case OLDEST -> Math.max(oldest, newest - kept + 1);
            case NEWEST -> newest;
        };
        KeyValueRequest request = new KeyValueRequest(body, false);
        NavigableMap<Long, JsonNode> ofKey = values.computeIfAbsent(request.key(), key -> new TreeMap<>());
        JsonNode past = at(ofKey, newest - (newest - drawn) % kept);
        return request.handle(past).flatMap(result -> {
            if (result.written() != null && !result.written().equals(past)) {
                return onNewest(client, request, ofKey);
            }
            seen.put(client, drawn);
            return Optional.of(result.response());
        });
    }

    /** Makes a new state, even if nothing changes. */
    private Optional<ObjectNode> onNewest(String client, KeyValueRequest request, NavigableMap<Long, JsonNode> ofKey) {
        return request.handle(at(ofKey, newest)).map(result -> {
            newest++;
            seen.put(client, newest);
            if (result.written() != null) {
                ofKey.put(newest, result.written());
                Long first = ofKey.floorKey(Math.max(0, newest - kept + 1));
                ofKey.headMap(first == null ? 0 : first).clear();
            }
            return result.response();
        });
    }

    private static @Nullable JsonNode at(NavigableMap<Long, JsonNode> ofKey, long state) {
        Map.Entry<Long, JsonNode> entry = ofKey.floorEntry(state);
        return entry == null ? null : entry.getValue();
    }
}
