package dev.glomers.bench.mutants;

import dev.glomers.bench.nodes.Tampered;
import dev.glomers.bench.nodes.Tampering;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Latency.Distribution;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.node.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A right program, and the mistakes that can be made in it. */
final class Mistakes {
    private static final int MEAN_LATENCY_MS = 10;

    private final Twin twin;
    private final List<Mistake> all = new ArrayList<>();

    private Mistakes(Twin twin) {
        this.twin = twin;
    }

    /**
     * None yet. They are run as somebody would who knows of none, and wants to see whether a program stands these
     * faults.
     */
    static Mistakes in(Supplier<Protocol> right, String workload, String... faults) {
        return new Mistakes(new Twin(
                workload,
                right,
                simulation -> simulation
                        .nodes(3)
                        .clientsPerNode(2)
                        .rate(30)
                        .timeLimit(Duration.ofSeconds(10))
                        .latency(new Latency(Distribution.EXPONENTIAL, MEAN_LATENCY_MS))
                        .nemesis(faults)
                        .nemesisInterval(Duration.ofSeconds(1))));
    }

    /** None yet, in the same program, run with more options. */
    Mistakes with(UnaryOperator<Simulation> more) {
        return new Mistakes(twin.with(more));
    }

    /**
     * And one whose nodes are these.
     *
     * @param name what it does wrong
     * @param test see {@link Mistake}, as for the source
     */
    Mistakes wrong(String name, long test, String source, Supplier<Protocol> nodes) {
        all.add(new Mistake(new Mutant(name, nodes, twin, List.of("workload", "valid?")), test, source));
        return this;
    }

    /** And one whose nodes are the right ones, with something wrong between them and the rest of the world. */
    Mistakes tampered(String name, long test, String source, Supplier<Tampering> tampering) {
        return wrong(name, test, source, () -> new Tampered(twin.node(), tampering.get()));
    }

    /** All of them. */
    List<Mistake> all() {
        return List.copyOf(all);
    }
}
