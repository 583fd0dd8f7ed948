package dev.glomers.bench.nemesis;

import dev.glomers.bench.workload.generator.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** What an {@link Episode} acts on. It knows the active faults, and creates the ops that begin and end them. */
final class Stage {
    final FaultContext test;
    final Cues cues;
    final FaultDeck deck;
    final RandomGenerator random;

    /** The order of magnitude of the system's timeouts. */
    final long intervalNanos;

    private final LeaderGuess leader;

    /** Oldest first. A kill or a pause of several nodes has an entry for each. */
    private final List<AimedOp> active = new ArrayList<>();

    private Predicate<String> isSpared = node -> false;

    Stage(
            FaultContext test,
            Cues cues,
            FaultDeck deck,
            LeaderGuess leader,
            long intervalNanos,
            RandomGenerator random) {
        this.test = test;
        this.cues = cues;
        this.deck = deck;
        this.leader = leader;
        this.intervalNanos = intervalNanos;
        this.random = random;
    }

    /** Whether the other nodes no longer hear from the targets of this fault. */
    static boolean stopsNodes(Fault fault) {
        return endsByNode(fault) || fault.has(FaultTrait.PARTITIONS) || fault.has(FaultTrait.TAKES_NODES_DOWN);
    }

    private static boolean endsByNode(Fault fault) {
        return fault.has(FaultTrait.ENDS_BY_NODE);
    }

    boolean hasFaults() {
        return !active.isEmpty();
    }

    boolean canBegin(Fault fault) {
        return endsByNode(fault) || !isActive(fault);
    }

    private boolean isActive(Fault fault) {
        return active.stream().anyMatch(op -> op.fault() == fault);
    }

    boolean isStopped(String node) {
        return active.stream()
                .anyMatch(op -> stopsNodes(op.fault()) && op.nodes().contains(node));
    }

    /** Keeps the clients' requests away from these nodes, until the next call. */
    void spare(Predicate<String> nodes) {
        isSpared = nodes;
    }

    boolean getsRequests(String node) {
        for (AimedOp op : active) {
            if (op.fault().has(FaultTrait.TAKES_NODES_DOWN) && op.nodes().contains(node)) {
                return false;
            }
        }
        return !isSpared.test(node);
    }

    /** The most likely leader among the nodes that the fault may hit. The exceptions count only if others are left. */
    String leader(Fault fault, List<String> exceptions) {
        List<String> choices = choices(fault, exceptions);
        return leader.among(choices).orElse(choices.get(0));
    }

    /** A random node that the fault may hit. The exceptions count only if others are left. */
    String anyNode(Fault fault, List<String> exceptions) {
        return choices(fault, exceptions).get(0);
    }

    private List<String> choices(Fault fault, List<String> exceptions) {
        List<String> candidates = test.victims().of(fault);
        List<String> others = Aim.without(candidates, exceptions);
        return Targets.shuffled(others.isEmpty() ? candidates : others, random);
    }

    /** Draws the op that begins a fault, without counting that fault as active. */
    AimedOp aim(Fault fault, Optional<String> only) {
        List<String> affected =
                active.stream().flatMap(op -> op.nodes().stream()).toList();
        return fault.definition().aim(fault, new Aim(test, leader, random, cues.node(), affected, only));
    }

    AimedOp begin(Fault fault) {
        return begin(aim(fault, Optional.empty()));
    }

    AimedOp beginAt(String node, Fault fault) {
        return begin(aim(fault, Optional.of(node)));
    }

    AimedOp begin(AimedOp op) {
        Fault fault = op.fault();
        cues.faultBegins();
        if (!endsByNode(fault)) {
            active.add(op);
            return op;
        }
        for (String node : op.nodes()) {
            active.removeIf(other -> other.fault() == fault && other.nodes().contains(node));
            active.add(new AimedOp(fault, op.plan(), Optional.empty(), List.of(node)));
        }
        return op;
    }

    /** Ends a random fault. Half of the time, killed and paused nodes come back one by one. */
    AimedOp endAny() {
        AimedOp begun = active.remove(random.nextInt(active.size()));
        return end(begun, isActive(begun.fault()) && random.nextBoolean());
    }

    AimedOp endOldest() {
        AimedOp begun = active.remove(0);
        return end(begun, isActive(begun.fault()));
    }

    /** The last op of a kind of fault is always for all nodes. */
    private AimedOp end(AimedOp begun, boolean isOneByOne) {
        Fault fault = begun.fault();
        if (isOneByOne) {
            FaultTarget node = new FaultTarget.Nodes(begun.nodes());
            return new AimedOp(fault, Plan.nemesis(fault.ends(), Targets.ONE), Optional.of(node), begun.nodes());
        }
        active.removeIf(op -> op.fault() == fault);
        Plan plan = Plan.nemesis(fault.ends(), endsByNode(fault) ? Targets.ALL : null);
        return new AimedOp(fault, plan, Optional.empty(), begun.nodes());
    }

    /**
     * Waits until the system has noticed the faults, and the other nodes have then acknowledged writes. So the faults
     * outlast the system's own timeouts and leases, whatever these are, and the stopped nodes miss something.
     */
    void awaitTakeover(Runnable done) {
        awaitWritesElsewhere(3 * intervalNanos, done);
    }

    void awaitWritesElsewhere(long timeoutNanos, Runnable done) {
        Predicate<Episodes.ClientOp> isElsewhere = op -> op.mayWrite() && !isStopped(op.node());
        cues.awaitRareKinds(
                1, intervalNanos / 2, () -> cues.awaitSuccesses(Plot.upTo(4, random), isElsewhere, timeoutNanos, done));
    }
}
