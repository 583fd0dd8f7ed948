package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.Network.Blockade;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Network partitions. The value of the op that begins a partition is its kind. The value of the completion is {@code
 * [:isolated {receiver #{sender}}]}, with the senders whose messages each receiver drops.
 *
 * <p>In both directions, the kinds are those of Maelstrom. In one direction, a kind is a part of the nodes and a
 * direction: {@code [:one :inbound]} is one node that does not receive messages of the others,
 * {@code [:majority :outbound]} half of the nodes (the smaller half, as in {@code :majority}) whose messages the others
 * do not receive.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/nemesis/combined.clj">jepsen.nemesis.combined</a>
 */
record Partition(boolean isOneWay) implements FaultDefinition {
    static final Partition BOTH_WAYS = new Partition(false);
    static final Partition ONE_WAY = new Partition(true);

    private static final List<Keyword> KINDS = Stream.of(Split.ONE, Split.MINORITY_THIRD, Split.HALVES, Split.RING)
            .map(Split::keyword)
            .toList();
    private static final List<Keyword> PARTS = Stream.of(Split.ONE, Split.MINORITY_THIRD, Split.HALVES)
            .map(Split::keyword)
            .toList();

    /** The shapes that the clock draws for named victims. */
    private static final List<Split> OF_SERVICES =
            List.of(Split.ONE, Split.MINORITY_THIRD, Split.HALVES, Split.RING, Split.ALL);

    /** Maelstrom lacks these two shapes, so the clock never draws them. */
    private static final Keyword LINK = Split.LINK.keyword();

    private static final Keyword BRIDGE = Split.BRIDGE.keyword();

    private static final Keyword INBOUND = Keyword.of("inbound");
    private static final List<Keyword> DIRECTIONS = List.of(INBOUND, Keyword.of("outbound"));

    @Override
    public List<String> forms() {
        return isOneWay
                ? Stream.concat(PARTS.stream(), Stream.of(LINK, Targets.ALL))
                        .flatMap(part -> DIRECTIONS.stream().map(direction -> Edn.write(List.of(part, direction))))
                        .toList()
                : Stream.concat(KINDS.stream(), Stream.of(LINK, BRIDGE, Targets.ALL))
                        .map(Edn::write)
                        .toList();
    }

    @Override
    public Optional<String> problem(Fault fault, @Nullable Object value, boolean hasTarget) {
        return hasTarget ? Optional.empty() : FaultDefinition.super.problem(fault, value, false);
    }

    @Override
    public Faults create(Fault fault, FaultContext test, Seed seed) {
        List<VictimGroup> groups =
                test.victims().isLimited(fault) ? VictimGroup.allOf(test.victims(), fault) : List.of();
        Cuts cuts = new Cuts(
                fault, test.network().addBlockade(fault.label()), test.victims(), groups, seed.fork("grudge").stream());
        return Faults.alternating(
                fault,
                test.intervalSeconds(),
                seed,
                each -> chosenShape(test).orElseGet(() -> groups.isEmpty() ? draw(each) : drawFor(groups, each)),
                cuts);
    }

    private Optional<Object> chosenShape(FaultContext test) {
        return isOneWay ? Optional.empty() : test.partitionShape().map(Split::keyword);
    }

    /** Cuts off one node, unless the user has chosen a shape. A one-way partition changes its direction each time. */
    @Override
    public Object regularValue(@Nullable Object drawn, int turn, FaultContext test) {
        return chosenShape(test).orElseGet(() -> value(Split.ONE.keyword(), turn % 2 == 0));
    }

    private Object draw(Seed seed) {
        return isOneWay
                ? List.of(seed.fork("part").oneOf(PARTS), seed.fork("direction").oneOf(DIRECTIONS))
                : seed.oneOf(KINDS);
    }

    /** A shape that no group allows becomes the isolation of one node. */
    private Object drawFor(List<VictimGroup> groups, Seed seed) {
        Split drawn = seed.oneOf(OF_SERVICES);
        Split split = groups.stream().anyMatch(group -> group.allows(drawn)) ? drawn : Split.ONE;
        return value(split.keyword(), seed.fork("direction").oneOf(DIRECTIONS).equals(INBOUND));
    }

    /** The value of the op that begins a partition. */
    Object value(Keyword shape, boolean dropsInbound) {
        return isOneWay ? List.of(shape, DIRECTIONS.get(dropsInbound ? 0 : 1)) : shape;
    }

    /**
     * Isolates the node, or cuts one of its links. A {@link VictimGroup} makes the shapes of a node that has a group.
     */
    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        Victims victims = aim.test().victims();
        RandomGenerator random = aim.random();
        String node = aim.node(victims.of(fault));
        boolean dropsInbound = !isOneWay || random.nextBoolean();
        boolean dropsOutbound = !isOneWay || !dropsInbound;
        List<String> all = victims.all();
        boolean hasHalves = all.size() > 3 && !victims.isLimited(fault);
        Tuning wanted = aim.only().isPresent()
                ? Tuning.PARTITION_ONE
                : Tuning.draw(
                        random,
                        Tuning.PARTITION_ONE,
                        Tuning.PARTITION_HALVES,
                        Tuning.PARTITION_LINK,
                        Tuning.PARTITION_BRIDGE);
        if (wanted == Tuning.PARTITION_BRIDGE && hasHalves && !isOneWay) {
            return AimedOp.of(fault, BRIDGE, Grudge.bridge(all, random), List.of());
        }
        boolean isHalf = wanted == Tuning.PARTITION_HALVES && hasHalves;
        List<String> part = isHalf ? aim.group(node, all, all.size() / 2) : List.of(node);
        Keyword shape = isHalf ? Targets.MAJORITY : Targets.ONE;
        Grudge grudge = victims.isolating(fault, part, dropsInbound, dropsOutbound);
        List<String> peers = Targets.shuffled(grudge.peersOf(node), random);
        if (wanted == Tuning.PARTITION_LINK && peers.size() > 1) {
            // A follower's link with the leader carries the most.
            String peer = random.nextBoolean() ? aim.leader().among(peers).orElse(peers.get(0)) : peers.get(0);
            shape = LINK;
            grudge = grudge.within(List.of(node, peer));
            // The node still reaches the others.
            part = List.of();
        }
        return AimedOp.of(fault, value(shape, dropsInbound), grudge, part);
    }

    /** Whether the part does not receive messages of the others. If false, the others don't receive its messages. */
    static boolean isInbound(List<?> partAndDirection) {
        return INBOUND.equals(partAndDirection.get(1));
    }

    private static String name(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : "";
    }

    /**
     * Cuts and heals the links of one test.
     *
     * @param groups those of the named victims
     */
    private record Cuts(
            Fault fault, Blockade blockade, Victims victims, List<VictimGroup> groups, RandomGenerator random)
            implements Nemesis {
        @Override
        public void invoke(Op op, Consumer<Object> done) {
            if (op.f().equals(fault.ends())) {
                blockade.heal();
                done.accept(Keyword.of("network-healed"));
                return;
            }
            Grudge grudge = op.value() instanceof Grudge given
                    ? given
                    : victims.isLimited(fault)
                            ? limited(op)
                            : op.value() instanceof List<?> oneWay ? oneWay(oneWay) : grudge(op);
            grudge.drops().forEach((receiver, senders) -> senders.forEach(sender -> blockade.drop(sender, receiver)));
            done.accept(List.of(FaultHits.ISOLATED, grudge.drops()));
        }

        /** Gives a group the shape that the op names. If none allows it, cuts off one victim or a random part of them. */
        private Grudge limited(Op op) {
            List<?> oneWay = op.value() instanceof List<?> pair ? pair : null;
            boolean dropsInbound = oneWay == null || isInbound(oneWay);
            boolean dropsOutbound = oneWay == null || !dropsInbound;
            Split split = Split.of(op).orElseThrow();
            List<VictimGroup> fitting =
                    groups.stream().filter(group -> group.allows(split)).toList();
            if (split != Split.ONE && !fitting.isEmpty()) {
                VictimGroup group = fitting.get(random.nextInt(fitting.size()));
                return group.cut(split, Targets.shuffled(group.nodes(), random), dropsInbound, dropsOutbound, random);
            }
            List<String> hit = new Targets(victims.of(fault), random).of(split == Split.ONE ? Targets.ONE : null);
            return victims.isolating(fault, hit, dropsInbound, dropsOutbound);
        }

        private Grudge grudge(Op op) {
            List<String> nodes = victims.all();
            return switch (name(op.value())) {
                case "one" -> Grudge.one(nodes, random);
                case "minority-third" -> Grudge.minorityThird(nodes, random);
                case "majority" -> Grudge.majority(nodes, random);
                case "majorities-ring" -> Grudge.majoritiesRing(nodes, random);
                case "link" -> Grudge.one(anyLink(), random);
                case "all" -> victims.isolating(fault, nodes, true, true);
                case "bridge" -> Grudge.bridge(nodes, random);
                default -> throw new IllegalStateException("no such kind of partition: " + op.value());
            };
        }

        private Grudge oneWay(List<?> partAndDirection) {
            if (Targets.ALL.equals(partAndDirection.get(0))) {
                return victims.isolating(fault, victims.all(), true, true);
            }
            List<String> nodes = LINK.equals(partAndDirection.get(0)) ? anyLink() : victims.all();
            int size = switch (name(partAndDirection.get(0))) {
                case "one", "link" -> 1;
                case "minority-third" -> (nodes.size() - 1) / 3;
                case "majority" -> nodes.size() / 2;
                default -> throw new IllegalStateException("no such part: " + partAndDirection);
            };
            return Grudge.oneWay(nodes, size, isInbound(partAndDirection), random);
        }

        private List<String> anyLink() {
            return Targets.shuffled(victims.all(), random).stream().limit(2).toList();
        }
    }
}
