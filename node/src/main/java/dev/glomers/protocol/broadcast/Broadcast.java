package dev.glomers.protocol.broadcast;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.program.Arguments;
import dev.glomers.program.Parameter;
import dev.glomers.program.Program;
import dev.glomers.protocol.epoch.Replication;
import dev.glomers.protocol.link.Links;
import dev.glomers.service.WriteAheadLog;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Spreads values to all nodes.
 *
 * <p>{@code broadcast {message: any}} is answered with {@code broadcast_ok {}} at once, before the node sends the value
 * to the others. {@code read {}} is answered with {@code read_ok {messages: [...]}}, in the order in which this node
 * learned the values, and {@code topology {topology: {node: [neighbours]}}} with {@code topology_ok {}}.
 *
 * <p>By default, values are only in memory. So a value is lost if its node is killed before any other node has it. With
 * {@code --keep-in storage}, a node stores its clients' values before it answers, and spreads them again after a restart.
 * A restarted node gets all other values back from its peers, within a few seconds ({@link StateRecovery}).
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md#workload-broadcast">workload
 *     broadcast</a>
 */
public record Broadcast(Arguments arguments) implements Protocol {
    private static final Parameter<Strategy> STRATEGY =
            Parameter.choice("strategy", Strategy.STAR, "how values get to the other nodes");
    private static final Parameter<Duration> GOSSIP_INTERVAL =
            Parameter.duration("gossip-interval", Duration.ofMillis(50), "gossip, relay: time between two rounds");
    private static final Parameter<Integer> FAN_OUT =
            Parameter.integer("fan-out", 1, 1000, 5, "tree: number of children of each node");
    private static final Parameter<Duration> FLUSH_INTERVAL = Parameter.duration(
            "flush-interval", Duration.ofMillis(300), "star: shortest time between two batches of the hub");
    private static final Parameter<Duration> MAX_LATENCY = Parameter.duration(
            "max-latency", Duration.ofMillis(600), "epoch: how long it may take until every node has a value");
    private static final Parameter<WriteAheadLog.Medium> KEEP_IN = Parameter.choice(
            "keep-in", WriteAheadLog.Medium.MEMORY, "where a node keeps the values of its own clients");

    public static final Program PROGRAM = new Program(
            "broadcast",
            "Spreads values to all nodes.",
            List.of(STRATEGY, GOSSIP_INTERVAL, FAN_OUT, FLUSH_INTERVAL, MAX_LATENCY, KEEP_IN),
            Broadcast::new);

    enum Strategy {
        FLOOD,
        GOSSIP,
        TREE,
        STAR,
        EPOCH,
        RELAY
    }

    @Override
    public void start(Node node) {
        Set<JsonNode> known = new LinkedHashSet<>();
        Dissemination dissemination = dissemination(node, known);
        Optional<StateRecovery> recovery = dissemination.restoresRestartedNodes()
                ? Optional.empty()
                : Optional.of(new StateRecovery(node, known, dissemination));
        WriteAheadLog log = new WriteAheadLog(node, arguments.get(KEEP_IN));
        if (log.isRestart()) {
            dissemination.spread(log.read().stream().filter(known::add).toList());
            recovery.ifPresent(StateRecovery::recoverIfRestarted);
        }
        node.on("topology", request -> {
            ObjectNode topology = topology(node, request);
            JsonNode own = topology.path(node.id());
            dissemination.setNeighbours(neighbours(node, node.nodeIds(), request, "topology", own));
            recovery.ifPresent(each -> each.setTopology(topology));
            node.reply(request, Json.body("topology_ok"));
        });
        node.on("broadcast", request -> {
            JsonNode value = Fields.any(request, "message");
            log.append(value);
            node.reply(request, Json.body("broadcast_ok"));
            recovery.ifPresent(StateRecovery::recoverIfRestarted);
            if (known.add(value)) {
                dissemination.spread(List.of(value));
            }
        });
        node.on("read", request -> {
            recovery.ifPresent(StateRecovery::recoverIfRestarted);
            ObjectNode reply = Json.body("read_ok");
            reply.putArray("messages").addAll(known);
            node.reply(request, reply);
        });
    }

    private Dissemination dissemination(Node node, Set<JsonNode> known) {
        return switch (arguments.get(STRATEGY)) {
            case FLOOD -> new Flood(node, known);
            case GOSSIP -> new Gossip(node, known, arguments.get(GOSSIP_INTERVAL));
            case RELAY -> new RelayingGossip(node, known, arguments.get(GOSSIP_INTERVAL));
            case TREE -> Tree.withFanOut(node, known, arguments.get(FAN_OUT));
            case STAR -> Tree.star(node, known, arguments.get(FLUSH_INTERVAL));
            case EPOCH ->
                new Epoch(new Replication(node, arguments.get(MAX_LATENCY), (writer, value) -> known.add(value)));
        };
    }

    /** Reads the neighbours of all nodes. */
    private static ObjectNode topology(Node node, Message request) {
        ObjectNode topology = Fields.object(request, "topology");
        // A set, since this looks up each neighbour of each node.
        Set<String> nodes = new LinkedHashSet<>(node.nodeIds());
        topology.forEach(each -> neighbours(node, nodes, request, "topology", each));
        return topology;
    }

    /**
     * Reads a field with neighbours, without this node. Only these nodes may be in it: a message to any other id would
     * be an error.
     */
    static List<String> neighbours(Node node, Collection<String> nodes, Message message, String field, JsonNode list) {
        List<String> neighbours = new ArrayList<>();
        for (JsonNode each : list) {
            if (!each.isString() || !nodes.contains(each.stringValue())) {
                throw Fields.malformed(message, field, "lists of " + node.nodeIds(), each);
            }
            if (!each.stringValue().equals(node.id())) {
                neighbours.add(each.stringValue());
            }
        }
        if (!list.isArray() && !list.isMissingNode()) {
            throw Fields.malformed(message, field, "lists of " + node.nodeIds(), list);
        }
        return neighbours;
    }

    /**
     * A strategy for sending values to the other nodes. It adds the values that it receives to the set of known values.
     */
    interface Dissemination {
        /** Sends values to the other nodes. They are in the set of known values already. */
        void spread(List<JsonNode> values);

        /** Sets the neighbours that a client suggests. Strategies with a network of their own ignore them. */
        default void setNeighbours(List<String> neighbours) {}

        /**
         * Whether restarted nodes get the old values from this strategy, so that they need no {@link StateRecovery}.
         */
        default boolean restoresRestartedNodes() {
            return false;
        }
    }

    /**
     * Sends batches through a hub, at regular times, and finds a way around broken connections: see
     * {@link Replication}.
     */
    private record Epoch(Replication replication) implements Dissemination {
        @Override
        public void spread(List<JsonNode> values) {
            values.forEach(replication::append);
        }

        @Override
        public boolean restoresRestartedNodes() {
            return true;
        }
    }

    /**
     * Once per interval, each node sends the new values of its own clients to all other nodes. So values take one hop,
     * and cost about one message per node: a single node has few values to put into a batch.
     */
    private static final class Gossip implements Dissemination {
        private final Links links;

        Gossip(Node node, Set<JsonNode> known, Duration interval) {
            links = new Links(node, node.peers(), (peer, values) -> known.addAll(values));
            node.every(interval, links::flushAll);
        }

        @Override
        public void spread(List<JsonNode> values) {
            values.forEach(value -> links.offerAll(value, List.of()));
        }
    }
}
