package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A node's lane is between its clients', and services are last. Ops have no ids of clients, so time and node match them
 * to messages.
 */
final class Participants {
    enum Kind {
        CLIENT,
        NODE,
        SERVICE
    }

    /**
     * The node is that of a client, else empty. Messages call a client by its ids: a new one after each op with an
     * unknown result.
     */
    record Lane(String name, Kind kind, String node, List<String> ids) {
        String title() {
            return ids.isEmpty() ? name : name + " (" + ids.get(0) + (ids.size() == 1 ? ")" : ", ...)");
        }
    }

    private final List<String> nodes;
    private final ClientAssignment assignment;
    private final List<Lane> lanes = new ArrayList<>();
    /** Lanes by their names, and by the ids of clients. */
    private final Map<String, Integer> laneOf = new LinkedHashMap<>();

    Participants(List<String> nodes, ClientAssignment assignment, List<Operation> operations, List<Message> messages) {
        this.nodes = nodes;
        this.assignment = assignment;
        Map<String, Integer> threads = threads(operations, messages);
        Set<Integer> busy = new TreeSet<>(threads.values());
        operations.forEach(each -> busy.add(thread(each)));
        Set<String> services = new TreeSet<>();
        messages.forEach(each -> services.addAll(List.of(each.src(), each.dest())));
        nodes.forEach(services::remove);
        services.removeAll(threads.keySet());
        if (nodes.isEmpty()) {
            busy.forEach(thread -> add(client(thread, "", threads)));
        }
        for (int node = 0; node < nodes.size(); node++) {
            String id = nodes.get(node);
            List<Lane> clients = busy.stream()
                    .filter(thread -> assignment.nodeOfClient(thread).equals(id))
                    .map(thread -> client(thread, id, threads))
                    .toList();
            int before = clientsBefore(node, clients.size(), !services.isEmpty());
            clients.subList(0, before).forEach(this::add);
            add(new Lane(id, Kind.NODE, "", List.of()));
            clients.subList(before, clients.size()).forEach(this::add);
        }
        threads.forEach((client, thread) -> laneOf.put(client, of(name(thread))));
        services.forEach(each -> add(new Lane(each, Kind.SERVICE, "", List.of())));
    }

    /** How many clients of a node are on its left. They make way for the arrows to services, or to a database. */
    private int clientsBefore(int node, int clients, boolean hasServices) {
        boolean isLast = node == nodes.size() - 1;
        if (isLast && hasServices) {
            return clients;
        }
        if (nodes.size() > 1 && assignment.nodes().size() == 1 && (isLast || node == 0)) {
            return isLast ? 0 : clients;
        }
        return (clients + 1) / 2;
    }

    private void add(Lane lane) {
        laneOf.put(lane.name(), lanes.size());
        lanes.add(lane);
    }

    private static Lane client(int thread, String node, Map<String, Integer> threads) {
        List<String> ids = threads.entrySet().stream()
                .filter(each -> each.getValue() == thread)
                .map(Map.Entry::getKey)
                .toList();
        return new Lane(name(thread), Kind.CLIENT, node, ids);
    }

    private static String name(int thread) {
        return "client " + thread;
    }

    private int thread(Operation operation) {
        return assignment.clientOf(operation.invocation().process());
    }

    /**
     * The thread of each client. A client that only sets up a node has no op, so it gets the node's first thread. The
     * readiness probe of a node that serves no clients has no thread.
     */
    private Map<String, Integer> threads(List<Operation> operations, List<Message> messages) {
        Map<String, Integer> threads = new LinkedHashMap<>();
        Set<Integer> known = new TreeSet<>();
        for (Message message : messages) {
            Packet packet = message.packet();
            // In an excerpt of a large run, the first message of a client can be a reply.
            boolean isAsked = Packet.isClient(packet.src());
            String client = isAsked ? packet.src() : packet.dest();
            if (!Packet.isClient(client) || threads.containsKey(client) || nodes.contains(client)) {
                continue;
            }
            String peer = isAsked ? packet.dest() : packet.src();
            boolean servesClients = assignment.nodes().contains(peer);
            if (nodes.isEmpty()) {
                threads.put(client, 0);
            } else if (servesClients || !nodes.contains(peer)) {
                String node = servesClients ? peer : assignment.nodeOfClient(0);
                Optional<Operation> asked = operations.stream()
                        .filter(each -> assignment.nodeOfClient(thread(each)).equals(node))
                        .filter(each -> isAt(each, message.sentNanos()))
                        .filter(each -> !known.contains(each.invocation().process()))
                        .findFirst();
                asked.ifPresent(each -> known.add(each.invocation().process()));
                threads.put(client, asked.map(this::thread).orElse(assignment.clientAt(node, 0)));
            } else if (isAsked) {
                // A request to a database connects at the moment of its op, which a readiness probe lacks.
                operations.stream()
                        .filter(each -> each.invocation().timeNanos() == message.sentNanos())
                        .filter(each -> !known.contains(each.invocation().process()))
                        .findFirst()
                        .ifPresent(each -> {
                            known.add(each.invocation().process());
                            threads.put(client, thread(each));
                        });
            }
        }
        return threads;
    }

    private static boolean isAt(Operation operation, long timeNanos) {
        return operation.invocation().timeNanos() <= timeNanos
                && operation.completion().map(Op::timeNanos).orElse(Long.MAX_VALUE) >= timeNanos;
    }

    List<Lane> lanes() {
        return lanes;
    }

    int of(String party) {
        Integer lane = laneOf.get(party);
        if (lane == null) {
            throw new IllegalArgumentException("No message or op of this run names " + party);
        }
        return lane;
    }

    int of(Operation operation) {
        return of(name(thread(operation)));
    }
}
