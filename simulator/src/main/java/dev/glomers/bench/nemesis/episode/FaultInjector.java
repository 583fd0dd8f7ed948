package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultReach;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.coverage.NodePhase;
import dev.glomers.bench.nemesis.coverage.PointCoverage;
import dev.glomers.bench.nemesis.coverage.PointSelector;
import dev.glomers.bench.nemesis.point.PointTrigger;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.LeaderGuess;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Plan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** What an {@link Episode} acts on. It knows the active faults, aims new ones, and begins and ends them. */
final class FaultInjector {
    /** Carries out what an episode has decided. */
    interface Controls {
        /** @param completed runs before any client gets its next op */
        Script perform(AimedOp op, Runnable completed);

        Script load(ClientLoad load);
    }

    final Triggers triggers;
    final Pacing pacing;
    final PointSelector selector;
    final FaultSpread spread;
    final RandomGenerator random;

    private final FaultContext test;
    private final List<Fault> kinds;
    private final LeaderGuess leader;
    private final Controls controls;
    private final PointTrigger trigger;

    /** Oldest first. A kill or a pause of several nodes has an entry for each. */
    private final List<AimedOp> active = new ArrayList<>();

    /** The nodes without replicas that may have restarted since the last op that succeeded. */
    private final Set<String> recovering = new TreeSet<>();

    private final Set<Fault> begunKinds = EnumSet.noneOf(Fault.class);
    private boolean allowsTears = true;

    FaultInjector(
            FaultContext test,
            PointTrigger trigger,
            PointCoverage coverage,
            List<Fault> kinds,
            Triggers triggers,
            Pacing pacing,
            LeaderGuess leader,
            Controls controls,
            RandomGenerator random) {
        this.test = test;
        this.trigger = trigger;
        this.kinds = kinds;
        this.triggers = triggers;
        this.pacing = pacing;
        this.leader = leader;
        this.controls = controls;
        this.random = random;
        this.spread = new FaultSpread(test, leader, random);
        this.selector = new PointSelector(test, trigger, coverage, leader, kinds, recovering::contains, random);
    }

    /** Whether the other nodes no longer hear from the targets of this fault. */
    static boolean stopsNodes(Fault fault) {
        return endsByNode(fault) || fault.has(FaultTrait.PARTITIONS) || isCrash(fault);
    }

    static boolean isCrash(Fault fault) {
        return fault.has(FaultTrait.TAKES_NODES_DOWN);
    }

    /** Loss, duplicates and delays need time to have an effect, so they outlast episodes. */
    static boolean isOfBackground(Fault fault) {
        return fault.reach() == FaultReach.MESSAGES;
    }

    private static boolean endsByNode(Fault fault) {
        return fault.has(FaultTrait.ENDS_BY_NODE);
    }

    /** Draws a number from 1 to this one. Each order of magnitude is equally likely. */
    int upTo(int max) {
        return (int) StrictMath.pow(max + 1.0, random.nextDouble());
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Seed seed() {
        return new Seed(random.nextLong());
    }

    List<Fault> kinds(Predicate<Fault> matches) {
        return kinds.stream().filter(matches).toList();
    }

    List<String> nodes() {
        return test.victims().all();
    }

    List<String> victims(Fault fault) {
        return test.victims().of(fault);
    }

    /** How long the system took to become ready before the test. */
    long startupNanos() {
        return test.loop().nowNanos() - test.nowNanos();
    }

    boolean isCluster() {
        return nodes().size() > 1;
    }

    /** Whether any role has several nodes. */
    boolean hasReplicas() {
        return nodes().stream().anyMatch(node -> hasReplicas(List.of(node)));
    }

    boolean hasReplicas(List<String> nodes) {
        return test.victims().roles().values().stream().anyMatch(role -> role.size() > 1 && role.containsAll(nodes));
    }

    /** The node and those of its role that the fault may hit. */
    List<String> replicasOf(String node, Fault fault) {
        return victims(fault).stream()
                .filter(other -> other.equals(node) || hasReplicas(List.of(node, other)))
                .toList();
    }

    /** The ops that have begun the active faults of these kinds. */
    List<AimedOp> active(Predicate<Fault> matches) {
        return active.stream().filter(op -> matches.test(op.fault())).toList();
    }

    boolean hasBegun(Fault fault) {
        return begunKinds.contains(fault);
    }

    /** Decides whether all power failures of this test lose everything that is not synced, as in a hunt's first test. */
    void decideOnTears(Opening opening) {
        boolean avoidsTears = opening == Opening.FAILOVER || opening == Opening.AGED && random.nextBoolean();
        allowsTears = !(avoidsTears && Tuning.TESTS_WITHOUT_TEARS.isOn());
    }

    /** Whether this op is a power failure that leaves writes partly done. */
    boolean tears(AimedOp op) {
        return allowsTears
                && op.fault().has(FaultTrait.CUTS_POWER)
                && FaultParameters.of(op.plan().value()).isSet(FaultParameters.TORN);
    }

    boolean canBegin(Fault fault) {
        return endsByNode(fault) || active(fault::equals).isEmpty();
    }

    boolean isStopped(String node) {
        return isHit(node, FaultInjector::stopsNodes);
    }

    boolean isHit(String node, Predicate<Fault> matches) {
        for (AimedOp op : active) {
            if (matches.test(op.fault()) && op.nodes().contains(node)) {
                return true;
            }
        }
        return false;
    }

    /** The most likely leader among the nodes that the fault may hit. The exceptions count only if others are left. */
    String leader(Fault fault, List<String> exceptions) {
        List<String> choices = choices(fault, exceptions);
        return leader.among(choices).orElse(choices.get(0));
    }

    /** A random node that the fault may hit. It is the leader or an exception only if no other is left. */
    String follower(Fault fault, List<String> exceptions) {
        List<String> choices = choices(fault, exceptions);
        List<String> followers = Aim.without(choices, List.of(leader(fault, exceptions)));
        return (followers.isEmpty() ? choices : followers).get(0);
    }

    private List<String> choices(Fault fault, List<String> exceptions) {
        List<String> others = Aim.without(victims(fault), exceptions);
        return Targets.shuffled(others.isEmpty() ? victims(fault) : others, random);
    }

    /** Draws the op that begins a fault. That op may wait for a point. */
    AimedOp aim(Fault fault, Optional<String> only) {
        List<String> affected = active(kind -> !isOfBackground(kind)).stream()
                .flatMap(op -> op.nodes().stream())
                .toList();
        Aim aim = new Aim(test, leader, random, triggers.node(), affected, only);
        return only.isEmpty() && spread.splits(fault)
                ? spread.anyShape(aim(fault, Optional.of(aim.node(victims(fault)))))
                : FaultDefinition.of(fault).aim(fault, aim);
    }

    /** Draws an op that stops or restarts a node at once. */
    AimedOp aimNow(Fault fault, String node) {
        if (fault.has(FaultTrait.PARTITIONS)) {
            return aim(fault, Optional.of(node));
        }
        boolean tears = fault.has(FaultTrait.CUTS_POWER) && random.nextBoolean();
        return op(fault, tears ? FaultParameters.NONE.withDrawnSeed(seed()) : FaultParameters.NONE, List.of(node));
    }

    /** Whether a fault can be aimed at points. Those of a first use or a recovery need not have been seen yet. */
    boolean hasPoints(Fault fault, NodePhase phase) {
        if (!Tuning.POINTS.isOn()) {
            return false;
        }
        return phase == NodePhase.WORK ? selector.canAim(fault) : isCrash(fault) && trigger.followsNodes();
    }

    /**
     * Waits until one of these nodes is at a point at which the fault has been tried least.
     *
     * @param reached must begin its op at once
     * @param missed follows if no such point comes in time
     */
    Script atPoint(
            Fault fault,
            List<String> nodes,
            NodePhase phase,
            Function<AimedOp, Script> reached,
            Supplier<Script> missed) {
        return done -> selector.await(
                fault,
                nodes,
                phase,
                pacing.patienceNanos(phase),
                op -> op.map(reached).orElseGet(missed).play(done));
    }

    static AimedOp op(Fault fault, FaultParameters parameters, List<String> nodes) {
        Object value = parameters.valueFor(nodes.size() == 1 ? Targets.ONE : Targets.MAJORITY);
        return AimedOp.of(fault, value, new FaultTarget.Nodes(nodes), nodes);
    }

    Script load(ClientLoad load) {
        return controls.load(load);
    }

    /** Is over when the fault has begun. Until then, its nodes get requests, or they might never reach its point. */
    Script begin(AimedOp op) {
        boolean isClean = !allowsTears && op.fault().has(FaultTrait.CUTS_POWER);
        return controls.perform(spread.named(isClean ? withoutTear(op) : op), () -> activate(op));
    }

    private static AimedOp withoutTear(AimedOp op) {
        return op(op.fault(), FaultParameters.of(op.plan().value()).withoutTear(), op.nodes());
    }

    private void activate(AimedOp op) {
        Fault fault = op.fault();
        begunKinds.add(fault);
        if (!isOfBackground(fault)) {
            triggers.faultBegins();
        }
        if (fault.needsRestart()) {
            pacing.countRestarts(Math.max(1, op.nodes().size()));
            op.nodes().stream().filter(node -> !hasReplicas(List.of(node))).forEach(recovering::add);
        }
        if (!endsByNode(fault)) {
            active.add(op);
            return;
        }
        for (String node : op.nodes()) {
            active.removeIf(other -> other.fault() == fault && other.nodes().contains(node));
            active.add(op(fault, FaultParameters.NONE, List.of(node)));
        }
    }

    /** Notes that an op has succeeded. The many files that a recovery touches would crowd out the points of usual work. */
    void endRecoveries() {
        recovering.removeIf(node -> !isHit(node, Fault::needsRestart));
    }

    /** Ends the fault that this op has begun, unless it is over. The last op of a kind of fault is for all nodes. */
    Script end(AimedOp begun) {
        Fault fault = begun.fault();
        List<String> nodes = begun.nodes();
        return Script.NOTHING.thenChoose(() -> {
            if (!active.removeIf(op -> op.fault() == fault && nodes.containsAll(op.nodes()))) {
                return Script.NOTHING;
            }
            if (active(fault::equals).isEmpty()) {
                Plan plan = Plan.nemesis(fault.ends(), endsByNode(fault) ? Targets.ALL : null);
                return controls.perform(new AimedOp(fault, plan, Optional.empty(), nodes), () -> {});
            }
            Plan plan = Plan.nemesis(fault.ends(), Targets.ONE);
            return controls.perform(
                    new AimedOp(fault, plan, Optional.of(new FaultTarget.Nodes(nodes)), nodes), () -> {});
        });
    }

    Script endAll(Predicate<Fault> matches) {
        return Script.NOTHING.thenChoose(
                () -> active(matches).stream().map(this::end).reduce(Script.NOTHING, Script::then));
    }
}
