package dev.glomers.bench.nemesis.targeting;

import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The connections that a partition cuts: by receiver, the senders whose messages it drops, as in
 * <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/nemesis.clj">jepsen.nemesis</a>.
 */
public record Grudge(Map<String, Set<String>> drops) implements FaultTarget {
    /** For more nodes, the ring of majorities is built step by step, as in Jepsen. */
    private static final int LARGEST_PERFECT_RING = 5;

    public static Grudge one(List<String> nodes, RandomGenerator random) {
        return ofOne(nodes.get(random.nextInt(nodes.size())), nodes, Optional.empty());
    }

    /** Cuts this node off from the rest: in both directions, or only its inbound or only its outbound messages. */
    public static Grudge ofOne(String node, List<String> nodes, Optional<Boolean> inbound) {
        List<String> rest = new ArrayList<>(nodes);
        rest.remove(node);
        return inbound.map(isInbound -> oneWay(List.of(node), rest, isInbound))
                .orElseGet(() -> between(List.of(List.of(node), rest)));
    }

    public static Grudge majority(List<String> nodes, RandomGenerator random) {
        return split(nodes, nodes.size() / 2, random);
    }

    /** Cuts off less than a third of the nodes. */
    public static Grudge minorityThird(List<String> nodes, RandomGenerator random) {
        return split(nodes, (nodes.size() - 1) / 3, random);
    }

    /** Splits the nodes into halves, except for one node that reaches both. With three nodes, this cuts one link. */
    public static Grudge bridge(List<String> nodes, RandomGenerator random) {
        List<String> others = Targets.shuffled(nodes, random).subList(1, nodes.size());
        return split(others, others.size() / 2, random);
    }

    /** Every node sees a majority, but no two see the same one. */
    public static Grudge majoritiesRing(List<String> nodes, RandomGenerator random) {
        return nodes.size() <= LARGEST_PERFECT_RING ? perfectRing(nodes, random) : grownRing(nodes, random);
    }

    /** Drops the messages from the rest to a part of the nodes (inbound), or those from the part to the rest. */
    public static Grudge oneWay(List<String> nodes, int partSize, boolean inbound, RandomGenerator random) {
        List<String> shuffled = Targets.shuffled(nodes, random);
        return oneWay(shuffled.subList(0, partSize), shuffled.subList(partSize, shuffled.size()), inbound);
    }

    private static Grudge oneWay(List<String> part, List<String> rest, boolean inbound) {
        List<String> receivers = inbound ? part : rest;
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String receiver : receivers) {
            drops.put(receiver, new LinkedHashSet<>(inbound ? rest : part));
        }
        return new Grudge(drops);
    }

    private static Grudge split(List<String> nodes, int first, RandomGenerator random) {
        List<String> shuffled = Targets.shuffled(nodes, random);
        return between(List.of(shuffled.subList(0, first), shuffled.subList(first, shuffled.size())));
    }

    public static Grudge between(List<List<String>> parts) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (List<String> part : parts) {
            Set<String> others = new LinkedHashSet<>();
            parts.stream().filter(other -> other != part).forEach(others::addAll);
            part.forEach(node -> drops.put(node, others));
        }
        return new Grudge(drops);
    }

    private static Grudge perfectRing(List<String> nodes, RandomGenerator random) {
        List<String> ring = Targets.shuffled(nodes, random);
        int n = ring.size();
        int majority = majorityOf(n);
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (int start = 0; start < n; start++) {
            Set<String> dropped = new LinkedHashSet<>(nodes);
            for (int i = 0; i < majority; i++) {
                dropped.remove(ring.get((start + i) % n));
            }
            drops.put(ring.get((start + majority / 2) % n), dropped);
        }
        return new Grudge(drops);
    }

    /** Links the node with the fewest links to another one until each has a majority, and drops all other messages. */
    private static Grudge grownRing(List<String> nodes, RandomGenerator random) {
        Map<String, Set<String>> linked = new LinkedHashMap<>();
        for (String node : nodes) {
            linked.put(node, new TreeSet<>(List.of(node)));
        }
        while (true) {
            List<String> byDegree = Targets.shuffled(nodes, random);
            byDegree.sort((a, b) ->
                    Integer.compare(links(linked, a).size(), links(linked, b).size()));
            String least = byDegree.get(0);
            Set<String> links = links(linked, least);
            if (links.size() >= majorityOf(nodes.size())) {
                return unlinked(nodes, linked);
            }
            String other = byDegree.stream()
                    .filter(node -> !links.contains(node))
                    .findFirst()
                    .orElseThrow();
            links.add(other);
            links(linked, other).add(least);
        }
    }

    private static Set<String> links(Map<String, Set<String>> linked, String node) {
        return linked.getOrDefault(node, Collections.emptySet());
    }

    private static Grudge unlinked(List<String> nodes, Map<String, Set<String>> linked) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String node : nodes) {
            Set<String> dropped = new LinkedHashSet<>(nodes);
            dropped.removeAll(links(linked, node));
            drops.put(node, dropped);
        }
        return new Grudge(drops);
    }

    /** The nodes whose link with this one is cut in any direction. */
    public List<String> peersOf(String node) {
        Set<String> peers = new LinkedHashSet<>(links(drops, node));
        drops.forEach((receiver, senders) -> {
            if (senders.contains(node)) {
                peers.add(receiver);
            }
        });
        return List.copyOf(peers);
    }

    /** Cuts only the links among these nodes. */
    public Grudge within(List<String> nodes) {
        Map<String, Set<String>> left = new LinkedHashMap<>();
        for (String receiver : nodes) {
            Set<String> senders = new LinkedHashSet<>(links(drops, receiver));
            senders.retainAll(nodes);
            if (!senders.isEmpty()) {
                left.put(receiver, senders);
            }
        }
        return new Grudge(left);
    }

    /** Keeps all links of these nodes intact. */
    public Grudge without(List<String> spared) {
        Set<String> others = new LinkedHashSet<>(drops.keySet());
        drops.values().forEach(others::addAll);
        spared.forEach(others::remove);
        return within(List.copyOf(others));
    }

    private static int majorityOf(int n) {
        return n / 2 + 1;
    }

    @Override
    public Op on(Op fault) {
        return fault.withValue(this);
    }

    @Override
    public Optional<FaultTarget> renamed(Map<String, String> names) {
        Map<String, Set<String>> left = new LinkedHashMap<>();
        drops.forEach((receiver, senders) -> {
            Set<String> others = new LinkedHashSet<>();
            senders.forEach(id -> Optional.ofNullable(names.get(id)).ifPresent(others::add));
            Optional.ofNullable(names.get(receiver))
                    .filter(name -> !others.isEmpty())
                    .ifPresent(name -> left.put(name, others));
        });
        return left.isEmpty() ? Optional.empty() : Optional.of(new Grudge(left));
    }
}
