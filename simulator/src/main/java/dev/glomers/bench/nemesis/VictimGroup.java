package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.nemesis.targeting.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The nodes among which a fault counts its halves and majorities, however the experiment names its victims.
 *
 * @param isCluster whether they are at least three, and the fault may separate any two of them. That is not so for
 *     {@code app -> db}
 */
public record VictimGroup(Victims victims, Fault fault, List<String> nodes, boolean isCluster) {
    private static final int MIN_CLUSTER = 3;

    /** With fewer nodes, a half is one node, and a bridge is one cut link. */
    private static final int MIN_FOR_HALVES = 4;

    /** With fewer nodes, less than a third is one node at most. */
    private static final int MIN_FOR_THIRD = 7;

    /** The group of one of the fault's victims. Small services count together, such as a primary and its two replicas. */
    public static VictimGroup of(Victims victims, Fault fault, String node) {
        List<String> candidates = victims.of(fault);
        List<String> servers = Aim.without(candidates, victims.adapters());
        // Adapters without a cluster behind them may embed their servers.
        boolean countsAdapters =
                servers.size() < MIN_CLUSTER && victims.adapters().size() >= MIN_CLUSTER;
        List<String> members = countsAdapters ? candidates : servers;
        List<String> service =
                members.stream().filter(victims.replicasOf(node)::contains).toList();
        return (service.size() >= MIN_FOR_HALVES ? Stream.of(service) : Stream.of(members, service))
                .filter(group -> group.contains(node) && group.size() >= MIN_CLUSTER)
                .filter(group -> victims.maySeparate(fault, group))
                .map(group -> new VictimGroup(victims, fault, group, true))
                .findFirst()
                .orElseGet(() ->
                        new VictimGroup(victims, fault, victims.isLimited(fault) ? candidates : List.of(node), false));
    }

    public static List<VictimGroup> allOf(Victims victims, Fault fault) {
        return victims.of(fault).stream()
                .map(node -> of(victims, fault, node))
                .distinct()
                .toList();
    }

    /** The clusters that the partitions among these faults can divide, once for each kind of partition. */
    public static List<VictimGroup> partitionedClusters(Victims victims, List<Fault> faults) {
        return faults.stream()
                .filter(fault -> fault.has(FaultTrait.PARTITIONS))
                .flatMap(fault -> allOf(victims, fault).stream())
                .filter(VictimGroup::isCluster)
                .toList();
    }

    /** Whether a partition can have this shape, and would not be the same as a simpler one. */
    boolean allows(Split split) {
        return switch (split) {
            case ONE -> true;
            case MINORITY_THIRD -> nodes.size() >= MIN_FOR_THIRD;
            case HALVES -> nodes.size() >= MIN_FOR_HALVES;
            case RING, BRIDGE -> isCluster && nodes.size() >= MIN_FOR_HALVES && fault == Fault.PARTITION;
            case LINK -> isCluster || peersOf(nodes.get(0)).size() > 1;
            case ALL -> isCluster || nodes.size() > 1 && !nodes.containsAll(peersOf(nodes.get(0)));
        };
    }

    private List<String> peersOf(String node) {
        return victims.isolating(fault, List.of(node), true, true).peersOf(node);
    }

    /** The shapes that episodes give the partitions of this group. */
    public List<Split> splitsOfEpisodes() {
        return Stream.of(Split.ONE, Split.HALVES, isCluster ? Split.BRIDGE : Split.ALL, Split.LINK)
                .filter(this::allows)
                .toList();
    }

    /** The nodes in a random order, but with this one first. */
    public List<String> beginningWith(String node, RandomGenerator random) {
        List<String> order = new ArrayList<>(List.of(node));
        order.addAll(Targets.shuffled(Aim.without(nodes, order), random));
        return order;
    }

    /** The nodes that a shape cuts off: the first in this order. Empty if each node keeps a path to the others. */
    static List<String> cutOff(Split split, List<String> order) {
        int size = switch (split) {
            case ONE -> 1;
            case MINORITY_THIRD -> (order.size() - 1) / 3;
            case HALVES -> order.size() / 2;
            case ALL -> order.size();
            case RING, LINK, BRIDGE -> 0;
        };
        return order.subList(0, size);
    }

    /** The links that a shape cuts. The first node in this order loses at least as many as any other. */
    Grudge cut(Split split, List<String> order, boolean dropsInbound, boolean dropsOutbound, RandomGenerator random) {
        return switch (split) {
            case RING -> Grudge.majoritiesRing(order, random);
            case BRIDGE -> {
                int middle = (order.size() - 1) / 2;
                yield Grudge.between(List.of(order.subList(0, middle), order.subList(middle + 1, order.size())));
            }
            case LINK -> {
                String node = order.get(0);
                List<String> peers = isCluster ? List.of(order.get(1)) : Targets.shuffled(peersOf(node), random);
                yield victims.isolating(fault, List.of(node), dropsInbound, dropsOutbound)
                        .within(Stream.concat(Stream.of(node), peers.stream().limit(1))
                                .toList());
            }
            default -> victims.isolating(fault, cutOff(split, order), dropsInbound, dropsOutbound);
        };
    }

    /**
     * The op of an episode that gives a partition this shape. Half of the time, the services in front of a cluster still
     * reach both sides, since nobody else could see what a deposed leader responds.
     */
    public AimedOp partition(Split split, List<String> order, RandomGenerator random) {
        return partition(split, order, fault != Fault.PARTITION_ONE_WAY || random.nextBoolean(), random);
    }

    /** @param dropsInbound whether the first node misses messages. Only a one-way partition may have false */
    public AimedOp partition(Split split, List<String> order, boolean dropsInbound, RandomGenerator random) {
        boolean isOneWay = fault == Fault.PARTITION_ONE_WAY;
        Grudge grudge = cut(split, order, dropsInbound, !isOneWay || !dropsInbound, random);
        List<String> inFront = Aim.without(victims.serving(), nodes);
        return AimedOp.of(
                fault,
                new Partition(isOneWay).value(split.keyword(), dropsInbound),
                isCluster && random.nextBoolean() ? grudge.without(inFront) : grudge,
                cutOff(split, order));
    }
}
