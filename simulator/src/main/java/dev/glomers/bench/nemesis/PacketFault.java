package dev.glomers.bench.nemesis;

import static dev.glomers.bench.nemesis.MessageFault.duplicate;
import static dev.glomers.bench.nemesis.MessageFault.loss;
import static dev.glomers.bench.nemesis.MessageFault.slow;

import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Loses, duplicates or delays messages between nodes, if the sender or the receiver is a target. This works like {@code
 * packet-package} of jepsen.nemesis.combined, but each of the three faults has its own name, schedule and values.
 *
 * <p>The op that begins a fault has the value {@code [targets behaviour]}, such as {@code [:one {:percent 20}]}, and
 * its completion has {@code [:shaped ["n3"] {:percent 20}]}. The completed op that ends the fault has
 * {@code [:reliable ["n3"]]}.
 */
final class PacketFault implements FaultDefinition {
    static final PacketFault DUPLICATE = new PacketFault(duplicate(10), duplicate(20), duplicate(50));
    static final PacketFault LOSS = new PacketFault(loss(10), loss(20), loss(50));

    /** The first value is Jepsen's default. A second is more than the timeouts of most programs. */
    static final PacketFault SLOW = new PacketFault(slow(50, 10), slow(200, 40), slow(1000, 200));

    private final List<MessageFault> behaviours;

    private PacketFault(MessageFault... behaviours) {
        this.behaviours = List.of(behaviours);
    }

    @Override
    public List<String> forms() {
        return behaviours.stream()
                .flatMap(behaviour ->
                        Targets.kinds().stream().map(targets -> "[" + targets + " " + Edn.write(behaviour.edn()) + "]"))
                .toList();
    }

    @Override
    public Faults create(Fault fault, FaultContext test, Seed seed) {
        Shaper shaper = new Shaper(fault, test.network(), test.victims().all(), seed);
        test.network().addFault(shaper::apply);
        return Faults.alternating(fault, test.intervalSeconds(), seed, this::draw, shaper);
    }

    private Object draw(Seed seed) {
        MessageFault behaviour = seed.fork("behaviour").oneOf(behaviours);
        return Collections.unmodifiableList(Arrays.asList(Targets.draw(seed.fork("targets")), behaviour.edn()));
    }

    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        return aim.atNodes(
                fault,
                kind -> List.of(
                        kind,
                        behaviours.get(aim.random().nextInt(behaviours.size())).edn()));
    }

    /** The strongest form, at one node. */
    @Override
    public Object regularValue(@Nullable Object drawn, int turn, FaultContext test) {
        return List.of(Targets.ONE, behaviours.get(behaviours.size() - 1).edn());
    }

    /** The state of the fault in one test. */
    private final class Shaper implements Nemesis {
        private final Fault fault;
        private final Network network;
        private final List<String> nodes;
        private final Targets targets;
        private final RandomGenerator random;
        private List<String> hit = List.of();
        private @Nullable MessageFault current;

        Shaper(Fault fault, Network network, List<String> nodes, Seed seed) {
            this.fault = fault;
            this.network = network;
            this.nodes = nodes;
            this.targets = new Targets(nodes, seed.fork("targets").stream());
            this.random = seed.fork("packets").stream();
        }

        @Override
        public void invoke(Op op, Consumer<Object> done) {
            if (op.f().equals(fault.ends())) {
                List<String> released = hit;
                hit = List.of();
                current = null;
                done.accept(List.of(Keyword.of("reliable"), released));
                return;
            }
            if (!(op.value() instanceof List<?> value)) {
                throw new IllegalStateException("expected targets and a behaviour, found " + op);
            }
            current = behaviours.stream()
                    .filter(behaviour -> Edn.write(behaviour.edn()).equals(Edn.write(value.get(1))))
                    .findFirst()
                    .orElseThrow();
            hit = targets.of(value.get(0));
            done.accept(List.of(FaultHits.SHAPED, hit, current.edn()));
        }

        private List<Long> apply(Packet packet, List<Long> delaysNanos) {
            MessageFault behaviour = current;
            return behaviour == null || !isHit(packet)
                    ? delaysNanos
                    : behaviour.change().apply(delaysNanos, random, () -> network.drawDelayNanos(packet, random));
        }

        private boolean isHit(Packet packet) {
            String src = packet.src();
            String dest = packet.dest();
            boolean betweenNodes = nodes.contains(src) && nodes.contains(dest) && !src.equals(dest);
            return betweenNodes && (hit.contains(src) || hit.contains(dest));
        }
    }
}
