package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Topology;
import dev.glomers.checkers.text.Sentences;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The links over which the nodes of a broadcast sent their messages, compared with the topology that the test suggested. */
final class Overlay {
    /** The flattest of Maelstrom's trees. */
    private static final Topology FLAT = Topology.TREE4;

    private final List<String> nodes;
    private final List<Message> messages;
    private final Topology suggested;
    private final Map<String, Set<String>> links = new TreeMap<>();

    Overlay(List<String> nodes, List<Message> messages, Topology suggested) {
        this.nodes = nodes;
        this.messages = messages;
        this.suggested = suggested;
        messages.forEach(message ->
                links.computeIfAbsent(message.src(), first -> new TreeSet<>()).add(message.dest()));
    }

    private boolean isSuggested() {
        Map<String, List<String>> neighbours = suggested.neighbours(nodes);
        return links.entrySet().stream()
                .allMatch(link ->
                        neighbours.getOrDefault(link.getKey(), List.of()).containsAll(link.getValue()));
    }

    /** The longest path, and the time that it takes. Empty if it is short, or if the links do not connect all nodes. */
    Optional<Cost> distance() {
        int hops = diameter(links);
        long[] transits = messages.stream()
                .filter(Message::isReceived)
                .mapToLong(message -> message.receivedNanos() - message.sentNanos())
                .sorted()
                .toArray();
        if (hops <= 2 || transits.length == 0) {
            return Optional.empty();
        }
        long nanos = hops * transits[transits.length / 2];
        String cause = "%s, some nodes are %s hops apart, which takes %s without any waiting"
                .formatted(
                        isSuggested()
                                ? "The messages followed the suggested topology. In this " + suggested.label()
                                : "In the topology that the nodes chose",
                        hops,
                        Seconds.gap(nanos));
        String otherTopology = flatterHops()
                .map(fewer -> ". Or test with --topology %s, which has %s hops".formatted(FLAT.label(), fewer))
                .orElse("");
        Sentences advice =
                isSuggested() ? Hint.CHOOSE_NEIGHBOURS.after(cause, otherTopology) : Hint.FEWER_HOPS.after(cause);
        return Optional.of(new Cost(Cost.Subject.DISTANCE, advice.text(), TimeUnit.NANOSECONDS.toMillis(nanos)));
    }

    /** The words that follow a number of hops, if a flatter topology would save some. */
    String afterHops(int hops) {
        return flatterHops()
                .filter(fewer -> isSuggested() && fewer < hops)
                .map(fewer -> " of the topology %s, where %s has at most %s"
                        .formatted(suggested.label(), FLAT.label(), fewer))
                .orElse("");
    }

    private Optional<Integer> flatterHops() {
        return Optional.of(diameter(FLAT.neighbours(nodes))).filter(hops -> hops < diameter(links));
    }

    /** Present if the nodes follow a topology with cycles, in which a value reaches a node more than once. */
    Optional<Cost> redundancy() {
        int count = links.values().stream().mapToInt(Set::size).sum() / 2;
        String text = "The nodes used %s links of the suggested topology %s, where a tree such as %s needs %s."
                .formatted(count, suggested.label(), FLAT.label(), nodes.size() - 1);
        return isSuggested() && count >= nodes.size()
                ? Optional.of(new Cost(Cost.Subject.MESSAGES, text))
                : Optional.empty();
    }

    /** The hops between the two most distant nodes. It is 0 if some node cannot reach another one. */
    private int diameter(Map<String, ? extends Collection<String>> neighbours) {
        int longest = 0;
        for (String origin : nodes) {
            Set<String> reached = new TreeSet<>(List.of(origin));
            for (int hops = 1; !reached.containsAll(nodes); hops++) {
                List<String> next = reached.stream()
                        .flatMap(node -> Stream.ofNullable(neighbours.get(node)))
                        .flatMap(Collection::stream)
                        .toList();
                if (!reached.addAll(next)) {
                    return 0;
                }
                longest = Math.max(longest, hops);
            }
        }
        return longest;
    }
}
