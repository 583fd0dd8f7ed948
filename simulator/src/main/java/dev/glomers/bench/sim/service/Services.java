package dev.glomers.bench.sim.service;

import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.NodeMistake;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.service.StaleReads.Age;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maelstrom's services:
 *
 * <ul>
 *   <li>{@code lin-kv}: {@linkplain KeyValueRequest keys and values}, linearizable
 *   <li>{@code seq-kv}: the same, {@linkplain SequentialStore sequentially consistent}
 *   <li>{@code lww-kv}: the last write wins, {@linkplain EventualStore eventually}
 *   <li>{@code lin-tso}: timestamps, linearizable
 * </ul>
 *
 * <p>They have the latency of nodes, but partitions don't affect them. A request of an unknown type gets no response.
 * The response to a request without {@code msg_id} has null as its {@code in_reply_to}.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/service.clj">maelstrom.service</a>
 */
public final class Services {
    public static final List<String> IDS = List.of("lin-kv", "lin-tso", "lww-kv", "seq-kv");

    private final Network network;
    private final StaleReads staleReads;
    private final Consumer<String> warnings;

    private Services(Network network, StaleReads staleReads, Consumer<String> warnings) {
        this.network = network;
        this.staleReads = staleReads;
        this.warnings = warnings;
    }

    /**
     * Attaches all services to the network.
     *
     * @param randomness returns the generator for the service with this id
     * @param warnings receives a line for each request that gets no response
     */
    public static void start(
            Network network,
            Function<String, RandomGenerator> randomness,
            StaleReads staleReads,
            Consumer<String> warnings) {
        Services services = new Services(network, staleReads, warnings);
        for (String id : IDS) {
            Service service = create(id, randomness.apply(id));
            network.attach(id, packet -> services.receive(id, service, packet));
        }
    }

    static Service create(String id, RandomGenerator random) {
        return switch (id) {
            case "lin-kv" -> new SequentialStore(1, random);
            case "lin-tso" -> timestamps();
            case "lww-kv" -> new EventualStore(random);
            case "seq-kv" -> new SequentialStore(32, random);
            default -> throw new IllegalArgumentException("no auxiliary node " + id + " among " + IDS);
        };
    }

    private void receive(String id, Service service, Packet packet) {
        Message request = packet.message();
        Age age = staleReads.ageFor(id, request.src(), request.body());
        Optional<ObjectNode> response = service.answer(request.src(), request.body(), age);
        if (response.isPresent()) {
            JsonNode code = response.get().path("code");
            network.stats().services().add(id, request.type(), code.isNumber() ? Long.valueOf(code.longValue()) : null);
            respond(id, request, response.get());
        } else {
            warnings.accept("The auxiliary node " + id + " does not answer an unknown request, " + request.body()
                    + ", from " + request.src());
        }
    }

    private void respond(String id, Message request, ObjectNode response) {
        JsonNode msgId = request.body().get("msg_id");
        response.set("in_reply_to", msgId == null ? NullNode.getInstance() : msgId);
        try {
            network.send(Packet.of(new Message(id, request.src(), response)));
        } catch (NodeMistake e) {
            // The client has left.
            warnings.accept("The auxiliary node " + id + " can't answer " + request.src() + ": " + e.getMessage());
        }
    }

    /** Responds to requests, as its consistency model allows. */
    interface Service {
        /**
         * Returns the body of the response, without {@code in_reply_to}. Empty if the type of the request is unknown.
         */
        Optional<ObjectNode> answer(String client, ObjectNode request, Age age);
    }

    /** Answers {@code {"type": "ts"}} with {@code {"type": "ts_ok", "ts": t}}, where t is 0, 1, 2 and so on. */
    private static Service timestamps() {
        long[] next = {0};
        return (client, request, age) -> request.path("type").asString("").equals("ts")
                ? Optional.of(Json.body("ts_ok").put("ts", next[0]++))
                : Optional.empty();
    }
}
