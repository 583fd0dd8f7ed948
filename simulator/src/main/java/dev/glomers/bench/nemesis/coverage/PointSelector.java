package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.DiskError;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.FaultReach;
import dev.glomers.bench.nemesis.Kill;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.coverage.PointCoverage.FaultAtPoint;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.PointTrigger;
import dev.glomers.bench.nemesis.point.Visit;
import dev.glomers.bench.nemesis.targeting.LeaderGuess;
import dev.glomers.bench.support.Seed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Aims faults at the least tried injection points. Nobody knows which points a node will reach, so none is chosen in advance:
 *
 * <ol>
 *   <li>Each {@link Visit} of a point is counted in the {@link PointCoverage}, whether or not a fault is waiting.
 *   <li>While a fault waits, one of the {@link SelectionRules} accepts or rejects each visit that the fault fits.
 *   <li>The first accepted visit ends the wait. Its node stays at the point, and the caller gets the op for the fault.
 * </ol>
 *
 * <p>In a crash storm, the {@link CrashSampler} takes the place of the rules.
 *
 * <p>Asking about a visit does not change the run, so a scenario repeats the fault without knowing what the hunt had
 * tried.
 */
public final class PointSelector {

    private final FaultContext test;
    private final LeaderGuess leader;
    private final RandomGenerator random;
    private final Predicate<String> isRecovering;
    private final PointTrigger trigger;
    private final PointCoverage coverage;
    private final SelectionRules rules;
    private final StartupPoints startup = new StartupPoints();
    private final Map<String, List<Fault>> faultsByNode = new TreeMap<>();

    /** The faults that fit the latest visit. */
    private List<FaultAtPoint> current = List.of();

    /** The phase of each node at which the waiting fault is aimed. */
    private final Map<String, NodePhase> phases = new TreeMap<>();

    /** The op for the visit that has ended the current wait. */
    private Optional<AimedOp> chosen = Optional.empty();

    /** @param isRecovering tells the nodes that may already send, but do not serve yet */
    public PointSelector(
            FaultContext test,
            PointTrigger trigger,
            PointCoverage coverage,
            LeaderGuess leader,
            List<Fault> kinds,
            Predicate<String> isRecovering,
            RandomGenerator random) {
        this.isRecovering = isRecovering;
        this.test = test;
        this.leader = leader;
        this.random = random;
        this.trigger = trigger;
        this.coverage = coverage;
        this.rules = new SelectionRules(coverage, test::nowNanos, random);
        List<String> nodes = test.victims().all();
        for (String node : nodes) {
            faultsByNode.put(
                    node,
                    kinds.stream()
                            .filter(fault -> test.victims().of(fault).contains(node))
                            .filter(fault -> fault.reach() != FaultReach.LINKS || nodes.size() > 1)
                            .toList());
        }
        trigger.observe(this::see);
    }

    private void see(Visit visit) {
        NodePhase phase = phaseOf(visit);
        current = coverage.see(visit, roleOf(visit), phase, faultsNowAt(visit.node()), test.nowNanos());
        current.forEach(candidate -> candidate.drawLot(random));
        startup.see(visit, current);
    }

    /** A point that the test avoids would stay the least tried one, and keep the faults from all others. */
    private List<Fault> faultsNowAt(String node) {
        return faultsByNode.getOrDefault(node, List.of()).stream()
                .filter(fault -> !test.filter().spares(fault, node, FaultParameters.NONE))
                .toList();
    }

    /** The shape of a statement already says what it is for, so it is the same point in each phase. */
    private NodePhase phaseOf(Visit visit) {
        if (visit.point().kind() == Point.Kind.REQUEST) {
            return NodePhase.WORK;
        }
        return visit.isInStart() || isRecovering.test(visit.node())
                ? NodePhase.RECOVERY
                : phases.getOrDefault(visit.node(), NodePhase.WORK);
    }

    /** A leader reaches most points before its followers do, and would take all their faults. */
    private String roleOf(Visit visit) {
        String role = visit.point().role();
        List<String> peers = test.victims().roles().getOrDefault(role, List.of());
        boolean leads =
                peers.size() > 1 && !visit.isInStart() && leader.among(peers).equals(Optional.of(visit.node()));
        return leads ? role + " as leader" : role;
    }

    /** Whether a node has been at a point that this fault fits. Never for Java protocols, or on the real clock. */
    public boolean canAim(Fault fault) {
        return coverage.candidates().anyMatch(candidate -> candidate.fault == fault);
    }

    /**
     * Waits until one of these nodes is at a point that deserves the fault.
     *
     * @param done takes the op, which must begin without any delay, or nothing if no such point has come in time
     */
    public void await(
            Fault fault, List<String> nodes, NodePhase phase, long maxWaitNanos, Consumer<Optional<AimedOp>> done) {
        Optional<AimedOp> inStart =
                fault == Fault.KILL && phase != NodePhase.CATCH_UP ? drawKillInStart(nodes, phase) : Optional.empty();
        if (inStart.isPresent() || !trigger.followsNodes()) {
            test.loop().schedule(0, () -> done.accept(inStart));
            return;
        }
        Predicate<FaultAtPoint> rule = rules.draw(fault, nodes, phase, maxWaitNanos);
        nodes.forEach(node -> phases.put(node, phase));
        awaitChoice(
                visit -> nodes.contains(visit.node()) ? candidate(fault).filter(rule) : Optional.empty(),
                maxWaitNanos,
                done);
    }

    /** Like {@link #await}, but the sampler chooses the point, at any node and within about so many ops. */
    public void awaitSample(
            CrashSampler sampler, Fault fault, int meanOps, long maxWaitNanos, Consumer<Optional<AimedOp>> done) {
        sampler.beginWait(fault, meanOps);
        awaitChoice(visit -> atLatestVisit(fault).filter(sampler::accepts), maxWaitNanos, done);
    }

    /** Empty if the fault does not fit the point of the latest visit. */
    private Optional<FaultAtPoint> atLatestVisit(Fault fault) {
        return current.stream().filter(each -> each.fault == fault).findFirst();
    }

    /** Of several calls that share a point, a random one is the candidate for a rule. */
    private Optional<FaultAtPoint> candidate(Fault fault) {
        return atLatestVisit(fault).filter(each -> random.nextLong(each.callsPerUpdate()) == 0);
    }

    /** Waits for the first visit for which the function chooses a fault. */
    private void awaitChoice(
            Function<Visit, Optional<FaultAtPoint>> choose, long maxWaitNanos, Consumer<Optional<AimedOp>> done) {
        chosen = Optional.empty();
        Predicate<Visit> endsWait = visit -> {
            Optional<FaultAtPoint> choice = choose.apply(visit);
            choice.ifPresent(FaultAtPoint::countInjection);
            chosen = choice.map(each -> opFor(visit, each.fault));
            return chosen.isPresent();
        };
        trigger.await(endsWait, Math.max(0, maxWaitNanos), () -> {
            phases.clear();
            done.accept(chosen);
        });
    }

    /** Sometimes returns a kill at one of the {@link StartupPoints}. That becomes less likely as the point is tried. */
    private Optional<AimedOp> drawKillInStart(List<String> nodes, NodePhase phase) {
        int oneIn =
                (phase == NodePhase.RECOVERY ? Tuning.KILL_IN_RESTART_ONE_IN : Tuning.KILL_IN_START_ONE_IN).intValue();
        List<String> running =
                nodes.stream().filter(node -> test.node(node).isRunning()).toList();
        return startup.leastTried(running)
                .filter(change -> oneIn > 0
                        && random.nextLong(oneIn * (1 + change.candidate().injections())) == 0)
                .map(change -> startup.killAt(change, test.loop()));
    }

    /** The op that injects the fault into the visit's node, with parameters that suit the point. */
    private AimedOp opFor(Visit visit, Fault fault) {
        Optional<String> node = Optional.of(visit.node());
        Aim aim = new Aim(test, leader, random, node, List.of(), node);
        return switch (fault) {
            case KILL ->
                visit.point().kind() == Point.Kind.WRITE && random.nextBoolean()
                        ? aim.atNodes(fault, Kill.inWrite(test)::valueFor)
                        : aim.atNodes(fault, kind -> kind);
            case POWER_FAILURE -> aim.atNodes(fault, drawTear(visit.point(), aim.seed())::valueFor);
            case DISK_ERROR -> {
                Parameter calls =
                        visit.point().kind() == Point.Kind.SYNC ? DiskError.SYNC_PERCENT : DiskError.WRITE_PERCENT;
                yield aim.atNodes(fault, FaultParameters.NONE.with(calls, 100)::valueFor);
            }
            default -> FaultDefinition.of(fault).aim(fault, aim);
        };
    }

    /** Losing all unsynced data is the best test of a message, which may promise too much. A tear is the best test of a sync. */
    private FaultParameters drawTear(Point point, Seed seed) {
        FaultParameters anyOutcome = FaultParameters.NONE.withDrawnSeed(seed);
        if (random.nextBoolean()) {
            return anyOutcome;
        }
        return point.kind().isOfMessage() ? FaultParameters.NONE : anyOutcome.with(FaultParameters.TORN, true);
    }
}
