package dev.glomers.bench.sim.service;

import dev.glomers.bench.sim.service.Services.Service;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Two replicas, of which a random one answers. Maelstrom 0.2.4 merges them before each request, but discards the result,
 * so they never converge.
 */
final class EventualStore implements Service {
    private final RandomGenerator random;
    private final List<Map<JsonNode, JsonNode>> replicas = List.of(new LinkedHashMap<>(), new LinkedHashMap<>());

    EventualStore(RandomGenerator random) {
        this.random = random;
    }

    @Override
    public Optional<ObjectNode> answer(String client, ObjectNode body) {
        Map<JsonNode, JsonNode> replica = replicas.get(random.nextInt(replicas.size()));
        KeyValueRequest request = new KeyValueRequest(body, true);
        return request.handle(replica.get(request.key())).map(result -> {
            if (result.written() != null) {
                replica.put(request.key(), result.written());
            }
            return result.response();
        });
    }
}
