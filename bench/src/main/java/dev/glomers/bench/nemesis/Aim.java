package dev.glomers.bench.nemesis;

import dev.glomers.bench.generator.Plan;
import dev.glomers.bench.random.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the target of a fault from the state of the test. The target is never empty. Most faults affect one node, and
 * most partitions isolate one node or cut one of its links.
 */
record Aim(Victims victims, DiskControl disks, LeaderGuess leader, RandomGenerator random) {
    private static final Keyword MINORITY = Keyword.of("minority");
    private static final Keyword MAJORITY = Keyword.of("majority");

    /** The shapes of partitions, each as often as it is drawn. */
    private static final List<Keyword> SHAPES = List.of(
            Targets.ONE,
            Targets.ONE,
            Targets.ONE,
            MAJORITY,
            MAJORITY,
            Partition.LINK,
            Partition.LINK,
            Partition.BRIDGE);

    /**
     * @param active the node at which the awaited event has just happened
     * @param affected the nodes that other faults affect at the moment
     */
    AimedOp begin(Fault fault, Optional<String> active, List<String> affected) {
        if (fault.corruptsFiles() || fault == Fault.MEMBERSHIP) {
            // Their nemeses know which nodes they may affect.
            return op(fault, value(fault, Targets.ONE), null, List.of());
        }
        List<String> candidates = victims.of(fault);
        String node = node(candidates, active, affected);
        if (fault.isPartition()) {
            return partition(fault, node);
        }
        if (candidates.size() == 1) {
            return ofNodes(fault, Targets.ONE, candidates);
        }
        // Lost, duplicated and late messages stop no node, so they can affect many without ending all progress.
        return switch (random.nextInt(fault.messageFaults().isEmpty() ? 10 : 4)) {
            case 0 -> ofNodes(fault, Targets.ALL, candidates);
            case 1 -> ofNodes(fault, MAJORITY, group(node, candidates, candidates.size() / 2 + 1));
            case 2 -> ofNodes(fault, MINORITY, group(node, candidates, candidates.size() / 2));
            default -> ofNodes(fault, Targets.ONE, List.of(node));
        };
    }

    /** The node at which something has just happened, the leader, or a follower. */
    private String node(List<String> candidates, Optional<String> active, List<String> affected) {
        if (active.filter(candidates::contains).isPresent() && random.nextInt(3) > 0) {
            return active.get();
        }
        List<String> healthy = without(candidates, affected);
        List<String> choices =
                Targets.shuffled(healthy.isEmpty() || random.nextInt(4) == 0 ? candidates : healthy, random);
        String guess = leader.among(choices).orElse(choices.get(0));
        List<String> followers = without(choices, List.of(guess));
        return followers.isEmpty() || random.nextBoolean() ? guess : followers.get(0);
    }

    /** A shape that the cluster or the fault's scope does not allow becomes the isolation of the node. */
    private AimedOp partition(Fault fault, String node) {
        boolean isOneWay = fault == Fault.PARTITION_ONE_WAY;
        boolean dropsInbound = !isOneWay || random.nextBoolean();
        boolean dropsOutbound = !isOneWay || !dropsInbound;
        List<String> all = victims.all();
        boolean hasHalves = all.size() > 3 && !victims.isLimited(fault);
        Keyword wanted = SHAPES.get(random.nextInt(SHAPES.size()));
        if (wanted.equals(Partition.BRIDGE) && hasHalves && !isOneWay) {
            return op(fault, wanted, Grudge.bridge(all, random), List.of());
        }
        boolean isHalf = wanted.equals(MAJORITY) && hasHalves;
        List<String> part = isHalf ? group(node, all, all.size() / 2) : List.of(node);
        Keyword shape = isHalf ? MAJORITY : Targets.ONE;
        Grudge grudge = victims.isolating(fault, part, dropsInbound, dropsOutbound);
        List<String> peers = Targets.shuffled(grudge.peersOf(node), random);
        if (wanted.equals(Partition.LINK) && peers.size() > 1) {
            // A follower's link with the leader carries the most.
            String peer = random.nextBoolean() ? leader.among(peers).orElse(peers.get(0)) : peers.get(0);
            shape = Partition.LINK;
            grudge = grudge.within(List.of(node, peer));
            // The node still reaches the others.
            part = List.of();
        }
        return op(fault, isOneWay ? List.of(shape, Partition.direction(dropsInbound)) : shape, grudge, part);
    }

    private AimedOp ofNodes(Fault fault, Keyword kind, List<String> nodes) {
        return op(fault, value(fault, kind), new FaultTarget.Nodes(nodes), nodes);
    }

    private static AimedOp op(Fault fault, @Nullable Object value, @Nullable FaultTarget target, List<String> nodes) {
        return new AimedOp(fault, Plan.nemesis(fault.begins(), value), Optional.ofNullable(target), nodes);
    }

    /** The value of the op that begins a fault, with random parameters if the fault has any. */
    private @Nullable Object value(Fault fault, Keyword kind) {
        if (DiskParameters.areWorthDrawing(fault, disks, victims)) {
            return DiskParameters.draw(fault, new Seed(random.nextLong())).valueFor(kind);
        }
        List<MessageFault> behaviours = fault.messageFaults();
        return behaviours.isEmpty()
                ? kind
                : List.of(
                        kind, behaviours.get(random.nextInt(behaviours.size())).edn());
    }

    /** This node and random others, in the order of the candidates. */
    private List<String> group(String node, List<String> candidates, int size) {
        List<String> chosen = new ArrayList<>(List.of(node));
        chosen.addAll(Targets.shuffled(without(candidates, chosen), random).subList(0, size - 1));
        return candidates.stream().filter(chosen::contains).toList();
    }

    private static List<String> without(List<String> nodes, List<String> others) {
        return nodes.stream().filter(node -> !others.contains(node)).toList();
    }
}
