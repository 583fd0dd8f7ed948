package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults in episodes. An episode begins when ops succeed. It has one to four faults, which overlap or follow each
 * other, and end in a random order. Before each step, the nemesis waits for one of the {@link Cues}, and only then
 * chooses the step and its {@link Aim}.
 */
public final class Episodes implements NetworkLog {
    private static final String AWAIT = "await";
    private static final int MAX_FAULTS = 4;

    /** The pace of an episode is the interval, or a half, a quarter or an eighth of it. */
    private static final int PACES = 4;

    /** With fewer ops before the first fault, a test that never recovers from it has too little evidence for a verdict. */
    private static final int FIRST_SUCCESSES = 16;

    /** About as long as a message takes. */
    private static final long SOON_NANOS = 2_000_000;

    private static final long SENT = 1;
    private static final long RECEIVED = 2;

    private final EventLoop loop;
    private final List<Fault> kinds;

    /** Loss, duplicates and delays. They need time to have an effect, so they outlast episodes. */
    private final List<Fault> background;

    private final Set<Fault> activeBackground = EnumSet.noneOf(Fault.class);

    /** The faults of the background that begin or end before the next episode. */
    private final Deque<Fault> switches = new ArrayDeque<>();

    private final Victims victims;
    private final long intervalNanos;
    private final long lengthNanos;
    private final Cues cues;
    private final LeaderGuess leader;
    private final RandomGenerator random;

    /** The faults that have begun and not ended. A kill or a pause of several nodes has an entry for each. */
    private final List<AimedOp> active = new ArrayList<>();

    /** When the last step can happen, on the event loop's clock. It is negative before the first wait. */
    private long endNanos = -1;

    /** How many more faults the current episode begins. */
    private int faultsLeft;

    /** The scale of the waits in the current episode. */
    private long paceNanos;

    /** The leader, if the last step has cut it off or stopped it. */
    private Optional<String> deposed = Optional.empty();

    private @Nullable AimedOp next;

    /** The step that has begun and is not complete, because it waits for a sync or for a change of a file. */
    private @Nullable AimedOp waiting;

    /**
     * @param intervalNanos the slowest pace of an episode
     * @param lengthNanos the time from the first wait until no more steps follow
     * @param leaderLog the text that a new leader logs, or empty
     */
    public Episodes(
            EventLoop loop,
            List<Fault> kinds,
            Victims victims,
            long intervalNanos,
            long lengthNanos,
            String leaderLog,
            Seed seed) {
        this.loop = loop;
        this.kinds = kinds.stream()
                .distinct()
                .filter(fault -> fault.reach() != FaultReach.MESSAGES)
                .toList();
        this.background = kinds.stream()
                .distinct()
                .filter(fault -> fault.reach() == FaultReach.MESSAGES)
                .toList();
        this.victims = victims;
        this.intervalNanos = intervalNanos;
        this.lengthNanos = lengthNanos;
        this.cues = new Cues(loop);
        this.leader = new LeaderGuess(victims.all(), leaderLog);
        this.random = seed.stream();
    }

    /** Replaces the schedule of these faults. Unlike other generators, the new one depends on the state of the test. */
    public Faults of(Faults faults) {
        Generator turns = Generators.flipFlop(Generators.repeat(Plan.await(AWAIT)), steps());
        return new Faults(turns, faults.finalGenerator(), faults.nemeses());
    }

    private Generator steps() {
        return context -> next == null ? Step.pending() : next.plan().fill(context, steps());
    }

    public Nemesis of(Nemesis nemesis, FaultContext test) {
        return (op, done) -> {
            if (op.f().equals(AWAIT)) {
                await(() -> {
                    next = choose(test);
                    done.accept(AWAIT);
                });
                return;
            }
            // After the time limit, the chosen step gives way to the ops that end all faults.
            Optional<FaultTarget> target = Optional.ofNullable(next)
                    .filter(step -> step.plan().f().equals(op.f()))
                    .filter(step -> Objects.equals(step.plan().value(), op.value()))
                    .flatMap(AimedOp::target);
            waiting = target.isPresent() && Fault.begunBy(op.f()).isPresent() ? next : null;
            next = null;
            nemesis.invoke(target.map(chosen -> chosen.on(op)).orElse(op), value -> {
                waiting = null;
                done.accept(value);
            });
        };
    }

    private void await(Runnable done) {
        boolean isFirst = endNanos < 0;
        if (isFirst) {
            endNanos = loop.nowNanos() + lengthNanos;
        }
        Runnable soon = () -> loop.schedule(random.nextBoolean() ? 0 : random.nextLong(SOON_NANOS), done);
        Optional<String> former = deposed;
        deposed = Optional.empty();
        if (!switches.isEmpty()) {
            cues.awaitTime(0, done);
        } else if (active.isEmpty() && faultsLeft == 0) {
            awaitProgress(isFirst ? FIRST_SUCCESSES : successes(), done, () -> {
                planEpisode();
                if (kinds.isEmpty() && !isFirst) {
                    cues.awaitTime(bounded(random.nextLong(intervalNanos + 1)), done);
                } else {
                    awaitEvent(soon);
                }
            });
        } else if (former.isPresent() && active.size() == 1 && random.nextBoolean()) {
            awaitFailover(former, soon);
        } else {
            switch (random.nextInt(8)) {
                case 0 -> cues.awaitTime(0, soon);
                case 1, 2, 3 -> awaitEvent(soon);
                case 4, 5 -> cues.awaitSuccesses(successes(), bounded(2 * paceNanos), soon);
                default -> cues.awaitTime(bounded(random.nextLong(2 * paceNanos + 1)), done);
            }
        }
    }

    /**
     * The system's own timeouts decide how long it needs to form or to recover, so the pace is no limit. If faults of the
     * background prevent progress, the next steps end them.
     */
    private void awaitProgress(int successes, Runnable nextStep, Runnable nextEpisode) {
        long patience = activeBackground.isEmpty() ? lengthNanos / 2 : 4 * intervalNanos;
        cues.awaitSuccesses(successes, bounded(patience), () -> {
            if (cues.hasTimedOut() && !activeBackground.isEmpty()) {
                switches.addAll(activeBackground);
                nextStep.run();
            } else {
                nextEpisode.run();
            }
        });
    }

    private void planEpisode() {
        faultsLeft = kinds.isEmpty() ? 0 : 1 + random.nextInt(MAX_FAULTS);
        paceNanos = intervalNanos >> random.nextInt(PACES);
        do {
            background.stream().filter(fault -> random.nextBoolean()).forEach(switches::add);
        } while (faultsLeft == 0 && switches.isEmpty());
    }

    /** The system's own timeouts decide how long this takes, so the pace is no limit. */
    private void awaitFailover(Optional<String> former, Runnable done) {
        Runnable then =
                random.nextBoolean() ? done : () -> cues.awaitSuccesses(successes(), bounded(2 * intervalNanos), done);
        cues.awaitCondition(() -> !leader.among(victims.all()).equals(former), bounded(4 * intervalNanos), then);
    }

    private void awaitEvent(Runnable done) {
        if (random.nextBoolean()) {
            cues.awaitRareKind(1 << random.nextInt(5), bounded(paceNanos), done);
        } else {
            cues.awaitAnyKind(random, bounded(paceNanos), done);
        }
    }

    /** One op may be a read, so it often takes a few to change the state. */
    private int successes() {
        return 1 << random.nextInt(4);
    }

    /** No wait may delay the end of the test. */
    private long bounded(long nanos) {
        return Math.max(0, Math.min(nanos, endNanos - loop.nowNanos()));
    }

    private AimedOp choose(FaultContext test) {
        if (!switches.isEmpty()) {
            return switchBackground(switches.removeFirst(), test);
        }
        List<Fault> possible = kinds.stream()
                .filter(fault -> endsByNode(fault) || active.stream().noneMatch(op -> op.fault() == fault))
                .toList();
        if (active.isEmpty() || faultsLeft > 0 && !possible.isEmpty() && random.nextBoolean()) {
            return begin(possible.get(random.nextInt(possible.size())), test);
        }
        return end(active.remove(random.nextInt(active.size())));
    }

    private AimedOp switchBackground(Fault fault, FaultContext test) {
        if (activeBackground.remove(fault)) {
            return new AimedOp(fault, Plan.nemesis(fault.ends(), null), Optional.empty(), List.of());
        }
        activeBackground.add(fault);
        return fault.definition().aim(fault, new Aim(test, leader, random, cues.node(), List.of()));
    }

    private static boolean endsByNode(Fault fault) {
        return fault.has(FaultTrait.ENDS_BY_NODE);
    }

    private AimedOp begin(Fault fault, FaultContext test) {
        faultsLeft--;
        List<String> affected =
                active.stream().flatMap(op -> op.nodes().stream()).toList();
        AimedOp op = fault.definition().aim(fault, new Aim(test, leader, random, cues.node(), affected));
        if (op.nodes().size() == 1
                && (endsByNode(fault) || fault.has(FaultTrait.PARTITIONS) || fault.has(FaultTrait.TAKES_NODES_DOWN))) {
            deposed = leader.among(victims.all()).filter(op.nodes()::contains);
        }
        if (!endsByNode(fault)) {
            active.add(op);
            return op;
        }
        for (String node : op.nodes()) {
            AimedOp ofNode = new AimedOp(fault, op.plan(), Optional.empty(), List.of(node));
            active.removeIf(other -> other.fault() == fault && other.nodes().contains(node));
            active.add(ofNode);
        }
        return op;
    }

    /** Half of the time, killed and paused nodes come back one by one. The last op is always for all nodes. */
    private AimedOp end(AimedOp begun) {
        Fault fault = begun.fault();
        if (active.stream().anyMatch(op -> op.fault() == fault) && random.nextBoolean()) {
            FaultTarget node = new FaultTarget.Nodes(begun.nodes());
            return new AimedOp(fault, Plan.nemesis(fault.ends(), Targets.ONE), Optional.of(node), begun.nodes());
        }
        active.removeIf(op -> op.fault() == fault);
        Plan plan = Plan.nemesis(fault.ends(), endsByNode(fault) ? Targets.ALL : null);
        return new AimedOp(fault, plan, Optional.empty(), List.of());
    }

    @Override
    public void sent(Packet packet) {
        happened(EventKinds.combine(EventKinds.of(packet), SENT), packet.src());
    }

    @Override
    public void received(Packet packet) {
        leader.arrived(packet);
        happened(EventKinds.combine(EventKinds.of(packet), RECEIVED), packet.dest());
    }

    /** Whether the nemesis has stopped this node, and has not yet started it again. */
    public boolean isDown(String node) {
        if (waiting != null && waiting.nodes().contains(node)) {
            // Without requests, the node would never reach the moment for which the fault waits.
            return false;
        }
        for (AimedOp op : active) {
            if (op.fault().has(FaultTrait.TAKES_NODES_DOWN) && op.nodes().contains(node)) {
                return true;
            }
        }
        return false;
    }

    /** @param kind the one of the {@link EventKinds} that the line has */
    public void logged(String node, String line, long kind) {
        leader.logged(node, line);
        happened(kind, node);
    }

    /** Whether the plan has a text that leaders log, but no node has logged it. */
    public boolean lacksLeaderLog() {
        return leader.lacksClaim();
    }

    /**
     * Takes an event of one of the {@link EventKinds}. Those before the first wait belong to the setup, and may never
     * come again.
     */
    private void happened(long kind, String node) {
        if (endNanos >= 0 && victims.all().contains(node)) {
            cues.happened(kind, node);
        }
    }

    /** @param invokedNanos when a client invoked the op, on the event loop's clock */
    public void succeeded(long invokedNanos) {
        cues.succeeded(invokedNanos);
    }
}
