package dev.glomers.bench.sim.service;

import dev.glomers.bench.sim.service.Services.Service;
import dev.glomers.bench.sim.service.StaleReads.Age;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Two replicas, of which a random one answers. Maelstrom 0.2.4 merges them before each request, but discards the result,
 * so they never converge. The oldest answer to a read is that of the replica that has missed the key's last write. All
 * other requests go to a random replica, whatever age they ask for.
 */
final class EventualStore implements Service {
    private final RandomGenerator random;
    private final List<Map<JsonNode, JsonNode>> replicas = List.of(new LinkedHashMap<>(), new LinkedHashMap<>());
    /** The replica that has the newest value of each key. */
    private final Map<JsonNode, Integer> lastWritten = new LinkedHashMap<>();

    EventualStore(RandomGenerator random) {
        this.random = random;
    }

    @Override
    public Optional<ObjectNode> answer(String client, ObjectNode body, Age age) {
        KeyValueRequest request = new KeyValueRequest(body, true);
        Integer last = lastWritten.get(request.key());
        boolean isOldRead = age == Age.OLDEST && body.path("type").asString("").equals("read");
        int chosen = isOldRead && last != null ? 1 - last : random.nextInt(replicas.size());
        Map<JsonNode, JsonNode> replica = replicas.get(chosen);
        return request.handle(replica.get(request.key())).map(result -> {
            if (result.written() != null) {
                replica.put(request.key(), result.written());
                lastWritten.put(request.key(), chosen);
            }
            return result.response();
        });
    }
}
