package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.support.Seed;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * An episode whose steps follow a fixed pattern. Many published bugs need one of these, and the independent choices of a
 * {@link Plot} would almost never add up to it. The kinds of faults, their nodes and their details are still random.
 */
final class Patterns implements Episode {
    /** If no op fails, the error has hit work in the background, which may be retried within so many ops. */
    private static final int MAX_OPS_AFTER_GLITCH = 32;

    private static final int OPS_BEFORE_CATCH_UP = 6;

    /** @param moment runs its argument when the step is due */
    private record Step(Consumer<Runnable> moment, Supplier<AimedOp> op) {}

    private final Deque<Step> steps = new ArrayDeque<>();
    private final Stage stage;
    private final Cues cues;
    private final RandomGenerator random;

    private Patterns(Stage stage) {
        this.stage = stage;
        this.cues = stage.cues;
        this.random = stage.random;
    }

    /**
     * In a <em>stall</em>, a node pauses in the middle of an op until the others have taken over. It then completes the
     * op with what it knew before, such as a lease that has expired meanwhile.
     *
     * @param node one that serves clients
     */
    static Episode stall(Stage stage, String node) {
        return new Patterns(stage).addStall(node);
    }

    /**
     * A <em>glitch</em> is an error of a disk that is over as soon as the node reports it. The failed work is retried, and only
     * a later crash shows what the error has broken. A lasting error would make the node exit and repair that.
     *
     * @param crashes the faults that take nodes down; may be empty
     */
    static Episode glitch(Stage stage, List<Fault> crashes) {
        return new Patterns(stage).addGlitch(crashes);
    }

    /**
     * In a <em>catch-up</em>, a follower misses writes, catches up, and must then lead, or at least form the majority
     * with a node that is behind it. So the cluster depends on whatever state the catching up has left.
     *
     * @param stops the faults that can stop one node of several, and end on one node at a time
     * @param crashes the faults that take nodes down; may be empty
     */
    static Episode catchUp(Stage stage, List<Fault> stops, List<Fault> crashes) {
        return new Patterns(stage).addCatchUp(stops, crashes);
    }

    private Patterns addStall(String node) {
        long patience = stage.intervalNanos / 2;
        // An op that runs alone holds its locks. Among others, it would mostly be waiting for them.
        stage.spare(other -> !other.equals(node));
        add(
                done -> cues.awaitSuccesses(2, op -> true, patience, () -> cues.awaitOpInFlight(patience, done)),
                () -> stopAmidRequests(node, Fault.PAUSE));
        add(stage::awaitTakeover, stage::endOldest);
        return this;
    }

    private Patterns addGlitch(List<Fault> crashes) {
        String node = stage.anyNode(Fault.DISK_ERROR, List.of());
        add(this::now, () -> stage.beginAt(node, Fault.DISK_ERROR));
        add(done -> cues.awaitTrouble(stage.intervalNanos, done), stage::endOldest);
        // After a kill, the page cache would still have what the disk lacks.
        List<Fault> possible = ableToHit(node, crashes);
        Optional<Fault> crash = possible.contains(Fault.POWER_FAILURE)
                ? Optional.of(Fault.POWER_FAILURE)
                : possible.stream().findFirst();
        crash.ifPresent(fault -> {
            // Further writes would soon overwrite the damage.
            add(
                    done -> cues.awaitRetries(MAX_OPS_AFTER_GLITCH, 2 * stage.intervalNanos, done),
                    () -> stage.beginAt(node, fault));
            add(this::now, stage::endOldest);
        });
        return this;
    }

    private Patterns addCatchUp(List<Fault> stops, List<Fault> crashes) {
        Fault first = stage.deck.draw(stops);
        Fault second = stage.deck.draw(stops);
        Fault third = stage.deck.draw(stops);
        String leader = stage.leader(second, List.of());
        String laggard = stage.anyNode(first, List.of(leader));
        // A node that is still recovering from the last episode would leave the leader without a majority.
        add(done -> cues.awaitSuccesses(OPS_BEFORE_CATCH_UP, op -> true, stage.intervalNanos, done), () -> {
            // Requests that it has queued would end a lull as soon as it is back.
            stage.spare(laggard::equals);
            return stage.beginAt(laggard, first);
        });
        add(done -> stage.awaitWritesElsewhere(stage.intervalNanos, done), () -> {
            stage.spare(node -> !stage.isStopped(node));
            return stage.endOldest();
        });
        List<Fault> possible = ableToHit(laggard, crashes);
        boolean hasCrash = !possible.isEmpty() && random.nextBoolean();
        String next = hasCrash || random.nextBoolean() ? leader : stage.anyNode(second, List.of(leader, laggard));
        if (hasCrash) {
            // It crashes while it catches up with a new leader.
            add(this::now, () -> stopAmidRequests(next, second));
            addCrashInRecovery(laggard, possible);
            add(this::now, stage::endOldest);
        } else if (next.equals(leader)) {
            // It catches up with a new leader, which is deposed before it has written anything.
            add(this::now, () -> stage.beginAt(next, second));
            add(this::afterLull, stage::endOldest);
        } else {
            // It catches up in a lull, and another follower misses the writes that follow.
            add(this::afterLull, () -> stopAmidRequests(next, second));
            add(done -> stage.awaitWritesElsewhere(stage.intervalNanos, done), stage::endOldest);
        }
        List<String> used = List.of(laggard, next);
        boolean hasThirdNode = !used.containsAll(stage.test.victims().of(third));
        if (hasThirdNode) {
            add(this::now, () -> stopAmidRequests(stage.leader(third, used), third));
        }
        if (hasCrash) {
            add(this::now, stage::endOldest);
        }
        if (hasThirdNode) {
            add(stage::awaitTakeover, stage::endOldest);
        }
        return this;
    }

    /** Two thirds of these crashes are kills, which can strike at more points than there are syncs. */
    private void addCrashInRecovery(String node, List<Fault> crashes) {
        boolean isKill = crashes.contains(Fault.KILL) && (crashes.size() == 1 || random.nextInt(3) > 0);
        Fault fault = isKill ? Fault.KILL : Fault.POWER_FAILURE;
        Optional<NodeDisk> disk = stage.test.node(node).disk();
        if (disk.isEmpty() || isKill && !disk.get().changesFiles()) {
            add(
                    done -> cues.awaitRareKinds(Plot.upTo(32, random), stage.intervalNanos, done),
                    () -> stage.beginAt(node, fault));
            return;
        }
        Seed seed = new Seed(random.nextLong());
        FaultParameters moment = isKill ? Kill.drawForRecovery(seed) : PowerFailure.drawForRecovery(seed);
        Object value = DiskMoments.waitingUpTo(2 * stage.intervalNanos, moment).valueFor(Targets.ONE);
        add(
                this::now,
                () -> stage.begin(AimedOp.of(fault, value, new FaultTarget.Nodes(List.of(node)), List.of(node))));
    }

    private List<Fault> ableToHit(String node, List<Fault> faults) {
        return faults.stream()
                .filter(fault -> stage.test.victims().of(fault).contains(node))
                .toList();
    }

    /** Stops a node, and lets the clients send requests to all nodes again. */
    private AimedOp stopAmidRequests(String node, Fault fault) {
        stage.spare(other -> false);
        return stage.beginAt(node, fault);
    }

    private void now(Runnable done) {
        cues.awaitTime(0, done);
    }

    /** Without requests, nothing shows that an election and a catch-up are over. */
    private void afterLull(Runnable done) {
        cues.awaitTime(random.nextLong(stage.intervalNanos / 2, stage.intervalNanos + 1), done);
    }

    private void add(Consumer<Runnable> moment, Supplier<AimedOp> op) {
        steps.addLast(new Step(moment, op));
    }

    @Override
    public boolean isOver() {
        return steps.isEmpty();
    }

    @Override
    public void awaitStep(Consumer<AimedOp> chosen) {
        Step step = steps.removeFirst();
        step.moment().accept(() -> chosen.accept(step.op().get()));
    }
}
