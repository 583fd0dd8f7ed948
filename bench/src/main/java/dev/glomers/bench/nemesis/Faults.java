package dev.glomers.bench.nemesis;

import dev.glomers.bench.generator.Generator;
import dev.glomers.bench.generator.Generators;
import dev.glomers.bench.generator.Plan;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.Network;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Faults: a generator begins and ends them, a final one ends all before the final ops, and a nemesis for each function
 * runs the ops.
 */
public record Faults(Generator generator, Generator finalGenerator, Map<String, Nemesis> nemeses) {

    /**
     * Creates faults by their names, each with its own schedule, with this mean time between ops; only {@code kill} and
     * {@code pause} share one, as in Jepsen. Each has its own fork of the seed, so that another fault does not change
     * it. Throws an IllegalArgumentException if a name is unknown.
     */
    public static Faults create(
            Set<String> labels,
            Network network,
            NodeControl control,
            DiskControl disks,
            Victims victims,
            double intervalSeconds,
            Seed seed) {
        List<String> nodes = victims.all();
        Set<Fault> chosen = Fault.among(labels);
        List<Faults> parts = new ArrayList<>();
        for (Fault fault : chosen) {
            Seed own = seed.fork(fault.label());
            switch (fault) {
                case PARTITION, PARTITION_ONE_WAY ->
                    parts.add(Partition.faults(fault, network, victims, intervalSeconds, own));
                case RESET -> parts.add(ConnectionReset.faults(network, victims, intervalSeconds, own));
                case POWER_FAILURE, DISK_ERROR, DISK_SLOW, BIT_FLIP, TRUNCATION ->
                    parts.add(DiskNemesis.faults(fault, disks, victims, intervalSeconds, own));
                case DISK_FULL, CLOCK_JUMP ->
                    parts.add(NodeNemesis.ofMachines(fault, control, victims, intervalSeconds, own));
                case PAUSE, KILL, MEMBERSHIP -> {
                    // The first two share a schedule. Nodes join last, since all others must run then.
                }
                default -> parts.add(PacketNemesis.faults(fault, network, nodes, intervalSeconds, own));
            }
        }
        if (chosen.contains(Fault.PAUSE) || chosen.contains(Fault.KILL)) {
            parts.add(NodeNemesis.ofNodes(chosen, control, disks, victims, intervalSeconds, seed.fork("nodes")));
        }
        if (chosen.contains(Fault.MEMBERSHIP)) {
            parts.add(MembershipNemesis.faults(control, nodes, intervalSeconds, seed.fork(Fault.MEMBERSHIP.label())));
        }
        return compose(parts, seed.fork("any"));
    }

    /** Begins and ends a fault in turns, at random intervals. Draws the value of each op that begins it. */
    static Faults alternating(
            Fault fault, double intervalSeconds, Seed seed, Function<Seed, Object> value, Nemesis nemesis) {
        Plan end = Plan.nemesis(fault.ends(), null);
        Generator begin = Generators.drawn(seed.fork("kind"), draw -> Plan.nemesis(fault.begins(), value.apply(draw)));
        Map<String, Nemesis> nemeses = new LinkedHashMap<>();
        nemeses.put(fault.begins(), nemesis);
        nemeses.put(fault.ends(), nemesis);
        Generator turns = Generators.flipFlop(begin, Generators.repeat(end));
        return new Faults(
                Generators.stagger(seed.fork("interval"), intervalSeconds, turns), Generators.once(end), nemeses);
    }

    /** Combines several kinds of faults, like compose-packages of jepsen.nemesis.combined. */
    private static Faults compose(List<Faults> parts, Seed seed) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        Map<String, Nemesis> nemeses = new LinkedHashMap<>();
        parts.forEach(part -> nemeses.putAll(part.nemeses));
        return new Faults(
                Generators.any(seed, parts.stream().map(Faults::generator).toList()),
                Generators.sequence(parts.stream().map(Faults::finalGenerator).toList()),
                nemeses);
    }

    /** A nemesis that passes each op to the one for its function. */
    public Nemesis nemesis() {
        return (op, done) -> {
            Nemesis nemesis = nemeses.get(op.f());
            if (nemesis == null) {
                throw new IllegalStateException("no nemesis for " + op);
            }
            nemesis.invoke(op, done);
        };
    }

    /** The value of a completed op, and a further entry for that op. */
    public record Annotated(Object value, Keyword key, Object entry) {}

    @FunctionalInterface
    public interface Nemesis {
        /** Carries out an op. {@code done} takes the completed op's value, or an {@link Annotated}, once, now or later. */
        void invoke(Op op, Consumer<Object> done);
    }
}
