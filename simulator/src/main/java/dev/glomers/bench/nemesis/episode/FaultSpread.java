package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.nemesis.targeting.LeaderGuess;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Spreads a fault from the one node at which an episode has aimed it, such as the leader or a node at an injection point,
 * to a shape in that node's {@link VictimGroup}.
 */
final class FaultSpread {
    private final FaultContext test;
    private final LeaderGuess leader;
    private final RandomGenerator random;
    private final ShuffleBag<Split> splits;
    private final Map<Fault, Set<Split>> tried = new EnumMap<>(Fault.class);

    FaultSpread(FaultContext test, LeaderGuess leader, RandomGenerator random) {
        this.test = test;
        this.leader = leader;
        this.random = random;
        this.splits = new ShuffleBag<>(random);
    }

    private Optional<VictimGroup> groupOf(Fault fault, String node) {
        return FaultInjector.stopsNodes(fault)
                ? Optional.of(VictimGroup.of(test.victims(), fault, node))
                        .filter(group -> group.nodes().size() > 1)
                : Optional.empty();
    }

    /** Whether this class chooses the shapes of a kind of partition. */
    boolean splits(Fault fault) {
        return fault.has(FaultTrait.PARTITIONS)
                && test.victims().of(fault).stream()
                        .anyMatch(node -> groupOf(fault, node).isPresent());
    }

    /** Whether the op stops or cuts off a node of a group of at least three. */
    boolean hitsGroup(AimedOp op) {
        Predicate<String> isHit = node -> op.nodes().isEmpty() && op.target().orElse(null) instanceof Grudge grudge
                ? !grudge.peersOf(node).isEmpty()
                : op.nodes().contains(node);
        return test.victims().of(op.fault()).stream()
                .filter(isHit)
                .flatMap(node -> groupOf(op.fault(), node).stream())
                .anyMatch(group -> group.nodes().size() > 2);
    }

    /** Gives the op for one node any shape. */
    AimedOp anyShape(AimedOp op) {
        return op.fault().has(FaultTrait.PARTITIONS) ? split(op, any -> true) : withPeers(op);
    }

    /** Gives the op for one node a shape that leaves this node without a majority, and spares others that can take over. */
    AimedOp forFailover(AimedOp op) {
        return op.fault().has(FaultTrait.PARTITIONS) ? split(op, EnumSet.of(Split.ONE, Split.HALVES)::contains) : op;
    }

    private AimedOp split(AimedOp op, Predicate<Split> isWanted) {
        String node = op.nodes().get(0);
        VictimGroup group = groupOf(op.fault(), node).orElse(null);
        if (group == null) {
            return op;
        }
        Split split = draw(group, isWanted);
        List<String> order = group.beginningWith(node, random);
        if (split == Split.LINK && random.nextBoolean()) {
            // A follower's link with the leader carries the most.
            leader.among(order.subList(1, order.size()))
                    .ifPresent(peer -> Collections.swap(order, 1, order.indexOf(peer)));
        }
        return group.partition(split, order, random);
    }

    /** A test first has each shape once. Successive seeds begin with different ones, since a test may have few partitions. */
    private Split draw(VictimGroup group, Predicate<Split> isWanted) {
        List<Split> choices = new ArrayList<>(group.splitsOfEpisodes());
        Collections.rotate(choices, -Math.floorMod(test.seed().value(), choices.size()));
        choices.removeIf(isWanted.negate());
        Set<Split> had = tried.computeIfAbsent(group.fault(), first -> EnumSet.noneOf(Split.class));
        Split split = choices.stream()
                .filter(each -> !had.contains(each) && weight(each, choices) > 0)
                .findFirst()
                .orElseGet(() -> splits.draw(choices, each -> weight(each, choices)));
        had.add(split);
        return split;
    }

    private static int weight(Split split, List<Split> choices) {
        return switch (split) {
            case ONE -> Tuning.SPLIT_ONE.intValue() + Tuning.SPLIT_HALVES.weightIf(!choices.contains(Split.HALVES));
            case HALVES -> Tuning.SPLIT_HALVES.intValue();
            case BRIDGE -> Tuning.SPLIT_BRIDGE.intValue();
            default -> Tuning.SPLIT_OTHER.intValue();
        };
    }

    /** Sometimes lets a minority, a majority or all of a cluster stop with the op's node. */
    private AimedOp withPeers(AimedOp op) {
        Optional<VictimGroup> cluster = op.nodes().stream()
                .findFirst()
                .flatMap(node -> groupOf(op.fault(), node))
                .filter(VictimGroup::isCluster);
        if (cluster.isEmpty() || !Tuning.WITH_PEERS_ONE_IN.happens(random)) {
            return op;
        }
        List<String> all = cluster.get().nodes();
        List<Integer> sizes = List.of(all.size() / 2, all.size() / 2, all.size() / 2 + 1, all.size());
        List<String> chosen = cluster.get()
                .beginningWith(op.nodes().get(0), random)
                .subList(0, sizes.get(random.nextInt(sizes.size())));
        List<String> inOrder = all.stream().filter(chosen::contains).toList();
        return new AimedOp(op.fault(), op.plan(), Optional.of(new FaultTarget.Nodes(inOrder)), chosen);
    }

    /** The same op with the kind of target that its nodes really are, for the history. */
    AimedOp named(AimedOp op) {
        Fault fault = op.fault();
        boolean hasKind =
                fault == Fault.CLOCK_JUMP || FaultInjector.stopsNodes(fault) && !fault.has(FaultTrait.PARTITIONS);
        if (!hasKind) {
            return op;
        }
        List<String> whole = groupOf(fault, op.nodes().get(0))
                .map(VictimGroup::nodes)
                .filter(group -> group.containsAll(op.nodes()))
                .orElse(test.victims().of(fault));
        Keyword kind = Targets.kindOf(op.nodes().size(), whole.size());
        Object value = FaultParameters.of(op.plan().value()).valueFor(kind);
        return new AimedOp(fault, op.plan().withValue(value), op.target(), op.nodes());
    }
}
