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
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults in episodes. An episode begins when ops succeed, and is a random {@link Plot} or one of the {@link
 * Patterns}. Before each step, the nemesis waits for one of the {@link Cues}, and only then chooses the step.
 */
public final class Episodes implements NetworkLog {
    private static final String AWAIT = "await";

    /** With fewer ops before the first fault, a test that never recovers from it has too little evidence for a verdict. */
    private static final int FIRST_SUCCESSES = 8;

    /** The most ops between two episodes. Work such as a checkpoint needs some calm, and can make damage permanent. */
    private static final int MAX_SUCCESSES = 32;

    /** The kinds of episodes, which are drawn without replacement. */
    private enum Theme {
        RANDOM(3),
        FAILOVER(1),
        CATCH_UP(3),
        STALL(3),
        GLITCH(3);

        final int cards;

        Theme(int cards) {
            this.cards = cards;
        }
    }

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

    private final List<Theme> themesLeft = new ArrayList<>();

    /** Present from the first wait on. */
    private @Nullable Stage stage;

    /** The current episode, or else the last one. */
    private @Nullable Episode episode;

    private boolean hasBegun;

    private @Nullable AimedOp next;

    /** The step that has begun and is not complete, because it waits for a sync or for a change of a file. */
    private @Nullable AimedOp waiting;

    /**
     * An op of a client.
     *
     * @param node the one to which the client has sent it
     * @param invokedNanos on the event loop's clock
     */
    public record ClientOp(String f, String node, long invokedNanos, boolean mayWrite) {}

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
        this.leader = new LeaderGuess(victims.all(), leaderLog);
        this.random = seed.stream();
        this.cues = new Cues(loop, random);
    }

    /** Replaces the schedule of these faults. Unlike other generators, the new one depends on the state of the test. */
    public Faults of(Faults faults) {
        Generator turns = Generators.flipFlop(Generators.repeat(Plan.await(AWAIT)), steps());
        return new Faults(turns, faults.finalGenerator(), faults.nemeses());
    }

    private Generator steps() {
        return context -> next == null ? Step.pending() : next.plan().fill(context, steps());
    }

    /** @param restartCost see {@link FaultDeck}. It is asked for when the nodes have started */
    public Nemesis of(Nemesis nemesis, FaultContext test, IntSupplier restartCost) {
        return (op, done) -> {
            if (op.f().equals(AWAIT)) {
                if (stage == null) {
                    FaultDeck deck = new FaultDeck(kinds, restartCost.getAsInt(), random);
                    stage = new Stage(test, cues, deck, leader, intervalNanos, random);
                    cues.endAt(loop.nowNanos() + lengthNanos);
                }
                awaitStep(stage, step -> {
                    next = step;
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

    private void awaitStep(Stage on, Consumer<AimedOp> chosen) {
        if (!switches.isEmpty()) {
            cues.awaitTime(0, () -> chosen.accept(switchBackground(on, switches.removeFirst())));
        } else if (episode != null && !episode.isOver()) {
            episode.awaitStep(chosen);
        } else {
            awaitProgress(on, () -> awaitStep(on, chosen));
        }
    }

    /**
     * Waits until the system has formed or recovered, which its own timeouts decide, and then begins an episode. If
     * faults of the background prevent progress, the next steps end them.
     */
    private void awaitProgress(Stage on, Runnable done) {
        on.spare(node -> false);
        long patience = activeBackground.isEmpty() ? lengthNanos / 2 : 4 * intervalNanos;
        int successes = hasBegun ? Plot.upTo(MAX_SUCCESSES, random) : FIRST_SUCCESSES;
        cues.awaitSuccesses(successes, op -> true, patience, () -> {
            if (cues.hasTimedOut() && !activeBackground.isEmpty()) {
                switches.addAll(activeBackground);
                done.run();
            } else {
                beginEpisode(on, done);
            }
        });
    }

    private void beginEpisode(Stage on, Runnable done) {
        boolean isFirst = !hasBegun;
        hasBegun = true;
        do {
            background.stream().filter(fault -> random.nextBoolean()).forEach(switches::add);
        } while (kinds.isEmpty() && switches.isEmpty());
        if (kinds.isEmpty()) {
            cues.awaitTime(isFirst ? 0 : random.nextLong(intervalNanos + 1), done);
            return;
        }
        episode = isFirst && hasTimeForFailovers() && !stops().isEmpty() ? firstFailover(on) : drawEpisode(on);
        done.run();
    }

    /** A failover would take up all of a short test. */
    private boolean hasTimeForFailovers() {
        return lengthNanos >= 3 * intervalNanos;
    }

    /** The faults that can stop one node of several. */
    private List<Fault> stops() {
        return kindsThat(fault -> Stage.stopsNodes(fault) && victims.of(fault).size() > 1);
    }

    private List<Fault> kindsThat(Predicate<Fault> matches) {
        return kinds.stream().filter(matches).toList();
    }

    /** Prefers a partition, after which the old leader still serves its clients. */
    private Episode firstFailover(Stage on) {
        return new Plot(on, kinds, stops().contains(Fault.PARTITION) ? List.of(Fault.PARTITION) : stops());
    }

    private Episode drawEpisode(Stage on) {
        Optional<Episode> drawn = Optional.empty();
        while (drawn.isEmpty()) {
            if (themesLeft.isEmpty()) {
                for (Theme theme : Theme.values()) {
                    themesLeft.addAll(Collections.nCopies(theme.cards, theme));
                }
            }
            drawn = create(themesLeft.remove(random.nextInt(themesLeft.size())), on);
        }
        return drawn.get();
    }

    /** Empty if the test lacks the faults, the nodes or the time for such an episode. */
    private Optional<Episode> create(Theme theme, Stage on) {
        List<Fault> crashes = kindsThat(fault -> fault == Fault.KILL || fault == Fault.POWER_FAILURE);
        return switch (theme) {
            case RANDOM -> Optional.of(new Plot(on, kinds, List.of()));
            case FAILOVER -> stops().isEmpty() ? Optional.empty() : Optional.of(new Plot(on, kinds, stops()));
            case CATCH_UP -> {
                // A restart is dear, and would wipe out what the catching up has left in memory.
                List<Fault> cheap =
                        stops().stream().filter(fault -> !fault.needsRestart()).toList();
                List<Fault> stops = cheap.isEmpty() && stops().contains(Fault.KILL) ? List.of(Fault.KILL) : cheap;
                yield stops.isEmpty() || !hasTimeForFailovers()
                        ? Optional.empty()
                        : Optional.of(Patterns.catchUp(on, stops, crashes));
            }
            case STALL ->
                cues.node()
                        .filter(node ->
                                kinds.contains(Fault.PAUSE) && victims.all().size() > 1)
                        .filter(victims.of(Fault.PAUSE)::contains)
                        .map(node -> Patterns.stall(on, node));
            case GLITCH ->
                kinds.contains(Fault.DISK_ERROR) ? Optional.of(Patterns.glitch(on, crashes)) : Optional.empty();
        };
    }

    private AimedOp switchBackground(Stage on, Fault fault) {
        if (activeBackground.remove(fault)) {
            return new AimedOp(fault, Plan.nemesis(fault.ends(), null), Optional.empty(), List.of());
        }
        activeBackground.add(fault);
        return on.aim(fault, Optional.empty());
    }

    @Override
    public void sent(Packet packet) {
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

    /** Whether clients must leave this node alone for now, because it is down or because the episode needs a lull. */
    public boolean spares(String node) {
        // Without requests, a node would never reach the moment for which a fault waits.
        boolean isAwaited = waiting != null && waiting.nodes().contains(node);
        return stage != null && !isAwaited && !stage.getsRequests(node);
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
        if (stage != null && victims.all().contains(node)) {
            cues.happened(kind, node, isOfClient);
        }
    }

    public void invoked(ClientOp op) {
        cues.invoked(op);
    }

    /** Takes an op that has failed or is indeterminate. */
    public void failed(ClientOp op) {
        cues.failed(op);
    }

    public void succeeded(ClientOp op) {
        cues.succeeded(op);
    }
}
