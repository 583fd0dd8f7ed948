package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.Faults;
import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.nemesis.Victims;
import dev.glomers.bench.nemesis.coverage.PointCoverage;
import dev.glomers.bench.nemesis.point.PointTrigger;
import dev.glomers.bench.nemesis.targeting.LeaderGuess;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link EpisodeScheduler}, the {@link CrashStorm} or the {@link PartitionSweep} of a test with the
 * interpreter. It turns their decisions into ops of the nemesis, steers the clients, and passes on what happens in the
 * test to the {@link Triggers}.
 */
public final class Episodes implements NetworkLog {
    private static final String AWAIT = "await";

    private static final long SENT = 1;
    private static final long RECEIVED = 2;

    private final EventLoop loop;
    private final Settings settings;
    private final Victims victims;
    private final Triggers triggers;
    private final Pacing pacing;
    private final LeaderGuess leader;
    private final RandomGenerator random;

    /** Present from the first wait on. */
    private @Nullable FaultInjector injector;

    private @Nullable CrashStorm storm;

    /** Present until the first op has succeeded. */
    private @Nullable IntSupplier startCostSeconds;

    private ClientLoad load = ClientLoad.USUAL;

    /** The op that the scheduler has chosen, until the interpreter invokes it. */
    private @Nullable AimedOp next;

    private Runnable afterNext = () -> {};

    /** The scheduler runs while the nemesis awaits. This ends that wait, so that the interpreter asks for ops again. */
    private Runnable endAwait = () -> {};

    /** Continues the scheduler in the next wait. */
    private Runnable resumeScheduler = () -> {};

    /**
     * An op of a client.
     *
     * @param node the one to which the client has sent it
     * @param invokedNanos on the event loop's clock
     */
    public record ClientOp(String f, String node, long invokedNanos, boolean mayWrite) {}

    /**
     * @param timing a storm needs a crash among the faults, and a sweep only partitions of clusters. Otherwise, episodes run
     * @param intervalNanos the order of magnitude of the system's timeouts
     * @param lengthNanos the time from the first wait until the time limit
     * @param allowsOvertime whether long outages may make the test longer than that
     * @param leaderLog the text that a new leader logs, or empty
     */
    public record Settings(
            List<Fault> kinds,
            FaultTiming timing,
            Opening opening,
            long intervalNanos,
            long lengthNanos,
            boolean allowsOvertime,
            String leaderLog) {}

    public Episodes(EventLoop loop, Victims victims, Settings settings, Seed seed) {
        this.loop = loop;
        this.settings = settings;
        this.victims = victims;
        this.leader = new LeaderGuess(victims.all(), settings.leaderLog());
        this.random = seed.stream();
        this.triggers = new Triggers(loop, random);
        this.pacing = new Pacing(loop, triggers, settings);
    }

    /** Rations restarts by their CPU time. It is asked for when the first op succeeds, since only then is a start surely over. */
    public void weighStarts(IntSupplier seconds) {
        startCostSeconds = seconds;
    }

    /** Replaces the schedule of these faults. Unlike other generators, the new one depends on the state of the test. */
    public Faults of(Faults faults) {
        return new Faults(steps(), faults.finalGenerator(), faults.nemeses());
    }

    private Generator steps() {
        return context -> (next == null ? Plan.await(AWAIT) : next.plan()).fill(context, steps());
    }

    public Nemesis of(Nemesis nemesis, FaultContext test, PointTrigger trigger, PointCoverage coverage) {
        resumeScheduler = () -> beginEpisodes(test, trigger, coverage);
        return (op, done) -> {
            if (op.f().equals(AWAIT)) {
                endAwait = () -> done.accept(AWAIT);
                // So each op gets a time of its own, by which a scenario can order it.
                loop.schedule(1, resumeScheduler);
                return;
            }
            // After the time limit, the chosen step gives way to the ops that end all faults.
            Optional<AimedOp> chosen = Optional.ofNullable(next)
                    .filter(step -> step.plan().f().equals(op.f()))
                    .filter(step -> Objects.equals(step.plan().value(), op.value()));
            next = null;
            nemesis.invoke(
                    chosen.flatMap(AimedOp::target).map(target -> target.on(op)).orElse(op), value -> {
                        chosen.ifPresent(step -> afterNext.run());
                        done.accept(value);
                    });
        };
    }

    private void beginEpisodes(FaultContext test, PointTrigger trigger, PointCoverage coverage) {
        FaultInjector.Controls controls = new FaultInjector.Controls() {
            @Override
            public Script perform(AimedOp op, Runnable completed) {
                return handOver(() -> {
                    next = op;
                    afterNext = completed;
                });
            }

            @Override
            public Script load(ClientLoad wanted) {
                return handOver(() -> load = wanted);
            }
        };
        pacing.begin();
        injector = new FaultInjector(
                test,
                trigger,
                coverage,
                settings.kinds().stream().distinct().toList(),
                triggers,
                pacing,
                leader,
                controls,
                random);
        List<VictimGroup> clusters = VictimGroup.partitionedClusters(victims, settings.kinds());
        boolean canSweep = clusters.stream().map(VictimGroup::fault).toList().containsAll(settings.kinds());
        if (settings.timing() == FaultTiming.SWEEP && canSweep) {
            new PartitionSweep(injector, clusters).play();
        } else if (settings.timing() == FaultTiming.STORM
                && !injector.kinds(FaultInjector::isCrash).isEmpty()) {
            storm = new CrashStorm(injector, settings.opening());
            storm.play();
        } else {
            new EpisodeScheduler(injector, settings.opening()).play();
        }
    }

    /** Lets the interpreter act on a decision at once, while a node may still be at its point. */
    private Script handOver(Runnable decision) {
        return done -> {
            decision.run();
            resumeScheduler = done;
            endAwait.run();
        };
    }

    /**
     * Makes the clients send what the scheduler demands. They also spare a node that is down, since a request would block its
     * client until it times out, long after the node is back.
     *
     * @param followsMix whether the generator takes the mix of requests from its context
     */
    public Generator steering(Generator ops, IntFunction<String> nodeOfClient, boolean followsMix) {
        return Generators.steered(
                client -> !followsMix && !load.allowsWrites() || spares(nodeOfClient.apply(client)),
                () -> load.mix(),
                pacing::backoffNanos,
                ops);
    }

    private boolean spares(String node) {
        return load.sparedNodes().contains(node) || injector != null && injector.isHit(node, FaultInjector::isCrash);
    }

    /** Whether a long outage or the recovery from it is under way, during which the test must not end. */
    public boolean isInOvertime() {
        return pacing.isInOvertime();
    }

    /** By how much long outages have postponed the time limit. */
    public long extensionNanos() {
        return pacing.extensionNanos();
    }

    @Override
    public void sent(Packet packet) {
        pacing.countMessage();
        happened(EventKinds.combine(EventKinds.of(packet), SENT), packet.src(), isOfClient(packet));
    }

    @Override
    public void received(Packet packet) {
        leader.arrived(packet);
        happened(EventKinds.combine(EventKinds.of(packet), RECEIVED), packet.dest(), isOfClient(packet));
    }

    private boolean isOfClient(Packet packet) {
        return !victims.all().contains(packet.src()) || !victims.all().contains(packet.dest());
    }

    /** @param kind the one of the {@link EventKinds} that the line has */
    public void logged(String node, String line, long kind) {
        leader.logged(node, line);
        happened(kind, node, false);
    }

    /** Whether the plan has a text that leaders log, but no node has logged it. */
    public boolean lacksLeaderLog() {
        return leader.lacksClaim();
    }

    /**
     * Takes an event of one of the {@link EventKinds}. Those before the first wait belong to the setup, and may never
     * come again.
     */
    private void happened(long kind, String node, boolean isOfClient) {
        if (injector != null && victims.all().contains(node)) {
            triggers.happened(kind, node, isOfClient);
        }
    }

    public void invoked(ClientOp op) {
        pacing.opInvoked();
        triggers.invoked(op);
    }

    /** Takes an op that has failed or is indeterminate. */
    public void failed(ClientOp op) {
        pacing.opCompleted(false);
        triggers.failed(op);
    }

    public void succeeded(ClientOp op) {
        if (startCostSeconds != null) {
            pacing.setStartCost(startCostSeconds.getAsInt());
            startCostSeconds = null;
        }
        if (op.mayWrite()) {
            leader.acknowledgedWrite(op.node());
        }
        if (injector != null) {
            injector.endRecoveries();
        }
        if (storm != null) {
            storm.succeeded(op);
        }
        pacing.opCompleted(true);
        triggers.succeeded(op);
    }
}
