package dev.glomers.bench.nemesis;

import static dev.glomers.bench.nemesis.targeting.Targets.ONE;

import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends faults when a message passes, mostly at its sender or receiver. Each type of message is equally
 * likely, so that rare events, such as elections, are disturbed as often as frequent ones.
 */
public final class MessageTriggers implements NetworkLog {
    /** One fault in this many keeps its usual target. The others affect the sender or the receiver of the message. */
    private static final int AIMED = 4;

    private static final String AWAIT = "await";
    private static final double NANOS_PER_SECOND = 1e9;

    /** The longest delay of a fault after its message: about as long as a message takes. */
    private static final long SOON_NANOS = 2_000_000;

    private final EventLoop loop;
    private final Victims victims;
    private final List<String> nodes;
    private final long intervalNanos;
    private final Seed seed;
    private final RandomGenerator random;
    /**
     * The types of messages since the first fault was due. Earlier types may belong to the setup, and never come again.
     */
    private final Set<String> types = new LinkedHashSet<>();

    private boolean hasBegun;
    private @Nullable Watch watch;
    private @Nullable String hit;

    /** The nodes among the sender and the receiver of the message that has triggered the last fault. */
    private List<String> ends = List.of();

    /** The message for which a fault waits. */
    private record Watch(String type, boolean isSent, Runnable done) {}

    /** Creates triggers with about this mean time between them. */
    public MessageTriggers(EventLoop loop, Victims victims, double intervalSeconds, Seed seed) {
        this.loop = loop;
        this.victims = victims;
        this.nodes = victims.all();
        this.intervalNanos = (long) (intervalSeconds * NANOS_PER_SECOND);
        this.seed = seed;
        this.random = seed.fork("messages").stream();
    }

    /** Adds a trigger before each of these faults, which then need no intervals. */
    public Faults of(Faults faults) {
        Generator wait = Generators.repeat(Plan.await(AWAIT));
        return new Faults(
                Generators.flipFlop(wait, aimed(seed.fork("aim"), faults.generator())),
                faults.finalGenerator(),
                faults.nemeses());
    }

    public Nemesis of(Nemesis nemesis) {
        return (op, done) -> {
            if (op.f().equals(AWAIT)) {
                await(() -> done.accept(AWAIT));
            } else {
                nemesis.invoke(aimed(op), done);
            }
        };
    }

    private void await(Runnable done) {
        hasBegun = true;
        loop.schedule(pauseNanos(), () -> {
            int index = random.nextInt(types.size() + 1);
            // An empty type means that the first message of a new type triggers the fault.
            String type = types.stream().skip(index).findFirst().orElse("");
            Watch begun = new Watch(type, random.nextBoolean(), done);
            watch = begun;
            loop.schedule(intervalNanos, () -> {
                if (begun.equals(watch)) {
                    end(begun, null, 0);
                }
            });
        });
    }

    /**
     * The time before the next fault. Half of them follow at once, since some bugs only appear without time to recover.
     */
    private long pauseNanos() {
        return random.nextBoolean() ? random.nextLong(SOON_NANOS) : random.nextLong(intervalNanos + 1);
    }

    private void end(Watch ended, @Nullable String node, long delayNanos) {
        watch = null;
        hit = node;
        loop.schedule(delayNanos, ended.done);
    }

    @Override
    public void sent(Packet packet) {
        passes(packet, true);
    }

    @Override
    public void received(Packet packet) {
        passes(packet, false);
    }

    private void passes(Packet packet, boolean isSent) {
        if (!hasBegun) {
            return;
        }
        String type = packet.kind();
        boolean isNew = types.add(type);
        Watch current = watch;
        if (current != null
                && current.isSent == isSent
                && (current.type.isEmpty() ? isNew : current.type.equals(type))) {
            List<String> there = Stream.of(packet.src(), packet.dest())
                    .filter(nodes::contains)
                    .toList();
            ends = there;
            String node = there.isEmpty() ? null : there.get(random.nextInt(there.size()));
            end(current, node, 1 + (random.nextBoolean() ? 0 : random.nextLong(SOON_NANOS)));
        }
    }

    /** Replaces the target {@code :one} by the message's sender or receiver. */
    private Op aimed(Op op) {
        String node = hit;
        boolean isTuple = op.value() instanceof List<?> tuple && ONE.equals(tuple.get(0));
        // A corruption must stay within the nodes that may be corrupted.
        boolean corrupts = Fault.begunBy(op.f())
                .filter(kind -> kind.has(FaultTrait.CORRUPTS_FILES))
                .isPresent();
        if (node == null || corrupts || !(isTuple || ONE.equals(op.value()))) {
            return op;
        }
        Fault fault = Fault.begunBy(op.f()).orElse(null);
        if (fault != null && !victims.of(fault).contains(node)) {
            // The message's other end is the one whose call the fault can interrupt.
            node = ends.stream().filter(victims.of(fault)::contains).findFirst().orElse(null);
        }
        if (node == null) {
            return op;
        }
        if (fault != null && fault.has(FaultTrait.PARTITIONS)) {
            Optional<Boolean> inbound =
                    op.value() instanceof List<?> tuple ? Optional.of(Partition.isInbound(tuple)) : Optional.empty();
            return (victims.isLimited(fault)
                            ? victims.isolating(fault, List.of(node), inbound.orElse(true), !inbound.orElse(false))
                            : Grudge.ofOne(node, nodes, inbound))
                    .on(op);
        }
        return new FaultTarget.Nodes(List.of(node)).on(op);
    }

    /** Gives most faults the target {@code :one}. */
    private static Generator aimed(Seed seed, Generator faults) {
        UnaryOperator<Plan> aim = plan -> {
            if (Fault.begunBy(plan.f()).isEmpty() || seed.below(AIMED) == 0) {
                return plan;
            }
            return plan.withValue(
                    plan.value() instanceof List<?> tuple
                            ? Collections.unmodifiableList(Arrays.asList(ONE, tuple.get(1)))
                            : ONE);
        };
        return context -> faults.next(context).with(aim, rest -> aimed(seed.next(), rest));
    }
}
