package dev.glomers.bench.sim.service;

import dev.glomers.bench.sim.service.Services.Service;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Two replicas, of which a random one answers. Maelstrom 0.2.4 merges them before each request, but discards the result,
 * so they never converge.
 *
 * <p>Up to fault model 4, the merge takes effect: a random replica is merged into a random replica, maybe the same one. Each
 * value has the time of its write on the replica's Lamport clock, and the later value wins. Two writes can have the same
 * time. Then the winner is random, and may differ between replicas.
 */
final class EventualStore implements Service {
    private final RandomGenerator random;
    private final boolean merges;
    private final List<Replica> replicas = List.of(new Replica(), new Replica());
    /** The keys whose values may differ between the replicas. */
    private final Set<JsonNode> unmerged = new LinkedHashSet<>();

    private static final class Replica {
        private final Map<JsonNode, Stamped> values = new LinkedHashMap<>();
        private long clock;
    }

    private record Stamped(long time, JsonNode value) {}

    EventualStore(RandomGenerator random, boolean merges) {
        this.merges = merges;
        this.random = random;
    }

    private Replica draw() {
        return replicas.get(random.nextInt(replicas.size()));
    }

    @Override
    public Optional<ObjectNode> answer(String client, ObjectNode body) {
        if (merges) {
            merge(draw(), draw());
        }
        Replica answering = draw();
        KeyValueRequest request = new KeyValueRequest(body, true);
        JsonNode key = request.key();
        Stamped current = answering.values.get(key);
        return request.handle(current == null ? null : current.value).map(result -> {
            if (result.written() != null) {
                answering.values.put(key, new Stamped(answering.clock++, result.written()));
                unmerged.add(key);
            }
            return result.response();
        });
    }

    private void merge(Replica sender, Replica receiver) {
        if (sender == receiver) {
            return;
        }
        receiver.clock = Math.max(sender.clock, receiver.clock);
        unmerged.removeIf(key -> {
            Stamped sent = sender.values.get(key);
            Stamped known = receiver.values.get(key);
            boolean isNews = sent != null && (known == null || known.time <= sent.time);
            if (isNews) {
                receiver.values.put(key, sent);
            }
            return isNews;
        });
    }
}
