package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.coverage.CrashSampler;
import dev.glomers.bench.nemesis.coverage.NodePhase;
import dev.glomers.bench.workload.generator.Mix;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The course of a test with many quick crashes. A node crashes at a point that the {@link CrashSampler} chooses, starts again
 * at once, and serves a few ops until the next crash. So nearly all CPU time goes to recoveries from different states.
 *
 * <p>A storm has the restarts that {@link Pacing} allows to episodes in the same time limit, but spends them without waiting.
 * The clients then work without faults, which gives the test its evidence, and the test ends early. If its starts are
 * expensive, it goes on with episodes instead, since the next test would have to start all nodes.
 */
final class CrashStorm {
    private final FaultInjector injector;
    private final Waits waits;
    private final Opening opening;
    private final Pacing pacing;
    private final CrashSampler sampler;
    private final ShuffleBag<Fault> crashes;
    private final Set<String> succeededRequests = new TreeSet<>();
    private boolean hasReads;
    private long lastCrashNanos;
    private boolean hasServedSinceCrash;

    /** Whether the next crash must wait until an op has succeeded. So at most two crashes come without one between them. */
    private boolean mustServe = true;

    CrashStorm(FaultInjector injector, Opening opening) {
        this.injector = injector;
        this.opening = opening;
        this.waits = new Waits(injector);
        this.pacing = injector.pacing;
        this.sampler = new CrashSampler(injector.random);
        this.crashes = new ShuffleBag<>(injector.random);
        injector.decideOnTears(opening);
    }

    void succeeded(Episodes.ClientOp op) {
        sampler.countOp();
        // A response may still have been on its way at the crash.
        hasServedSinceCrash |= op.invokedNanos() >= lastCrashNanos;
        succeededRequests.add(op.f());
        hasReads |= !op.mayWrite();
    }

    /** Goes on until the test ends. */
    void play() {
        long slowStartNanos =
                Duration.ofMillis(Tuning.STORM_SLOW_START_MILLIS.intValue()).toNanos();
        double share = injector.startupNanos() > slowStartNanos ? Tuning.STORM_SHARE_FOR_SLOW_START.value() : 1;
        boolean isOver = !pacing.hasRestartsLeft(share) || leftNanos() == 0;
        if (isOver && pacing.areStartsExpensive()) {
            new EpisodeScheduler(injector, opening).playNextEpisode();
            return;
        }
        (isOver ? lastOps() : recovery().thenChoose(this::nextFaults)).play(this::play);
    }

    private long leftNanos() {
        return Math.max(
                0, (long) (Tuning.STORM_SHARE_WITH_FAULTS.value() * pacing.lengthNanos()) - pacing.elapsedNanos());
    }

    /** Sets the load for the next life of the nodes, and sometimes waits until they serve again. */
    private Script recovery() {
        Script load = waits.anyLoad();
        if (!mustServe && untriedFaults().isEmpty() && !Tuning.STORM_FULL_RECOVERY_ONE_IN.happens(injector.random)) {
            return load;
        }
        // A write could replace what the crash has lost.
        Script firstLoad =
                hasReads ? injector.load(ClientLoad.mostly((request, effect) -> effect == Mix.Effect.READ)) : load;
        return firstLoad.then(waits.successes(1, leftNanos())).then(load);
    }

    /** The kinds of faults other than crashes that have not come yet. Each comes once, because a hunt must test them all. */
    private List<Fault> untriedFaults() {
        return injector.kinds(kind -> !FaultInjector.isCrash(kind) && !injector.hasBegun(kind));
    }

    /** A crash, which an untried fault may precede. The first crash comes at once, while the files are new. */
    private Script nextFaults() {
        if (untriedFaults().isEmpty() || lastCrashNanos == 0) {
            return nextCrash();
        }
        Fault kind = injector.oneOf(untriedFaults());
        return atSampledPoint(
                        kind,
                        () -> injector.aim(kind, Optional.empty()),
                        op -> Episode.withoutFurtherFaults(injector, waits, op)
                                .play(during -> during != DuringFault.LONG_OUTAGE))
                .thenChoose(this::nextCrash);
    }

    private Script nextCrash() {
        Fault kind = crashes.draw(
                injector.kinds(FaultInjector::isCrash),
                each -> each == Fault.POWER_FAILURE ? Tuning.STORM_POWER_FAILURES.intValue() : 1);
        return atSampledPoint(kind, () -> injector.aimNow(kind, injector.oneOf(injector.victims(kind))), this::crash);
    }

    /**
     * Lets a few ops pass, and plays the script of the fault's op, unless the time for faults is over.
     *
     * @param anywhere draws the op if the fault finds no point
     */
    private Script atSampledPoint(Fault kind, Supplier<AimedOp> anywhere, Function<AimedOp, Script> script) {
        if (leftNanos() == 0) {
            return Script.NOTHING;
        }
        int ops = injector.upTo(Tuning.STORM_MAX_OPS.intValue());
        long timeoutNanos = Math.min(Tuning.STORM_INTERVALS_OF_WAIT.intValue() * pacing.intervalNanos(), leftNanos());
        if (!injector.hasPoints(kind, NodePhase.WORK)) {
            return waits.successes(ops, timeoutNanos)
                    .then(waits.moment())
                    .thenChoose(() -> script.apply(anywhere.get()));
        }
        return done -> injector.selector.awaitSample(
                sampler,
                kind,
                ops,
                timeoutNanos,
                op -> script.apply(op.map(this::shaped).orElseGet(anywhere)).play(done));
    }

    private AimedOp shaped(AimedOp op) {
        return injector.spread.splits(op.fault()) ? injector.spread.anyShape(op) : op;
    }

    /** Crashes the op's node, often with its replicas, and starts them again. */
    private Script crash(AimedOp atOneNode) {
        Fault kind = atOneNode.fault();
        List<String> replicas = Tuning.STORM_ALL_REPLICAS_ONE_IN.happens(injector.random)
                ? injector.replicasOf(atOneNode.nodes().get(0), kind)
                : atOneNode.nodes();
        List<String> nodes = replicas.size() > 1
                ? replicas
                : injector.spread.anyShape(atOneNode).nodes();
        AimedOp op = FaultInjector.op(kind, FaultParameters.of(atOneNode.plan().value()), nodes);
        mustServe = !hasServedSinceCrash;
        hasServedSinceCrash = false;
        lastCrashNanos = pacing.nowNanos();

        return injector.begin(op).then(injector.end(op));
    }

    /** Sends above all the requests that have not succeeded yet, and ends the test. */
    private Script lastOps() {
        return injector.load(ClientLoad.mostly((request, effect) -> !succeededRequests.contains(request)))
                .then(waits.successes(Tuning.STORM_LAST_OPS.intValue(), pacing.lengthNanos()))
                .thenRun(pacing::finish);
    }
}
