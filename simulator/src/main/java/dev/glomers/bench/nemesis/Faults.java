package dev.glomers.bench.nemesis;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Faults: a generator begins and ends them, a final one ends all before the final ops, and a nemesis for each function
 * runs the ops.
 */
public record Faults(Generator generator, Generator finalGenerator, Map<String, Nemesis> nemeses) {

    /**
     * Creates these faults, each with its own schedule, except for those that {@linkplain FaultTrait#ENDS_BY_NODE share
     * one}. Each has its own fork of the seed, so that another fault does not change it.
     */
    public static Faults create(Collection<Fault> chosen, FaultContext test) {
        List<Faults> parts = new ArrayList<>();
        List<Fault> sharing = new ArrayList<>();
        List<Faults> ofMembers = new ArrayList<>();
        for (Fault fault : new TreeSet<>(chosen)) {
            if (fault.has(FaultTrait.ENDS_BY_NODE)) {
                sharing.add(fault);
            } else {
                Faults own = FaultDefinition.of(fault)
                        .create(fault, test, test.seed().fork(fault.label()));
                (fault.reach() == FaultReach.MEMBERS ? ofMembers : parts).add(own);
            }
        }
        if (!sharing.isEmpty()) {
            parts.add(NodeNemesis.sharingSchedule(sharing, test, test.seed().fork("nodes")));
        }
        // Nodes join last, since all others must run then.
        parts.addAll(ofMembers);
        return compose(parts, test.seed().fork("any"));
    }

    /** Creates these faults so that they take turns, in the order of their constants. */
    public static Faults createRegular(Collection<Fault> chosen, FaultContext test, RegularSchedule schedule) {
        List<Faults> parts = new ArrayList<>();
        for (Fault fault : new TreeSet<>(chosen)) {
            parts.add(schedule.apply(fault, parts.size(), create(List.of(fault), test), test));
        }
        return compose(parts, test.seed().fork("any"));
    }

    /**
     * Begins a fault, and ends it as soon as that op is complete. The end does nothing.
     *
     * @param pace delays the ops that begin the fault
     */
    static Faults momentary(
            Fault fault,
            UnaryOperator<Generator> pace,
            Seed seed,
            Function<Seed, @Nullable Object> value,
            Nemesis nemesis) {
        Plan end = Plan.nemesis(fault.ends(), null);
        Generator begin = Generators.drawn(seed.fork("kind"), draw -> Plan.nemesis(fault.begins(), value.apply(draw)));
        Map<String, Nemesis> nemeses = new LinkedHashMap<>();
        nemeses.put(fault.begins(), nemesis);
        nemeses.put(fault.ends(), (op, done) -> done.accept(Keyword.of("over")));

        return new Faults(
                Generators.flipFlop(pace.apply(begin), Generators.repeat(end)), Generators.once(end), nemeses);
    }

    /** Begins and ends a fault in turns, at random intervals. Draws the value of each op that begins it. */
    static Faults alternating(
            Fault fault, double intervalSeconds, Seed seed, Function<Seed, @Nullable Object> value, Nemesis nemesis) {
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

    /** The value of a completed op, and further entries for that op. */
    public record Annotated(Object value, Map<Keyword, @Nullable Object> entries) {}

    @FunctionalInterface
    public interface Nemesis {
        /** Carries out an op. {@code done} takes the completed op's value, or an {@link Annotated}, once, now or later. */
        void invoke(Op op, Consumer<Object> done);
    }
}
