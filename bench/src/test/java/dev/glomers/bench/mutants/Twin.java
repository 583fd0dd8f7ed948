package dev.glomers.bench.mutants;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.node.Protocol;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A right protocol, and how it is run: what a mutant is compared with. */
final class Twin {
    private final String workload;
    private final Supplier<Protocol> nodes;
    private final UnaryOperator<Simulation> options;
    /** By seed: several mutants have the same twin. */
    private final Map<Long, Outcome> outcomes = new ConcurrentHashMap<>();

    /**
     * A right protocol.
     *
     * @param nodes makes its nodes
     * @param options under which it, and every mutant of it, is run
     */
    Twin(String workload, Supplier<Protocol> nodes, UnaryOperator<Simulation> options) {
        this.workload = workload;
        this.nodes = nodes;
        this.options = options;
    }

    /** What is asked of it. */
    String workload() {
        return workload;
    }

    /** One of its nodes. */
    Protocol node() {
        return nodes.get();
    }

    /** Another protocol for the same workload, run in the same way. */
    Twin of(Supplier<Protocol> others) {
        return new Twin(workload, others, options);
    }

    /** The same, run with more options. */
    Twin with(UnaryOperator<Simulation> more) {
        return new Twin(workload, nodes, simulation -> more.apply(options.apply(simulation)));
    }

    /** A run of its nodes. */
    Outcome run(long seed) {
        return outcomes.computeIfAbsent(seed, each -> run(Hunt.SEEDS, each));
    }

    /** A test of its nodes, in this way to hunt. */
    Outcome run(Hunt hunt, long number) {
        return run(nodes, hunt, number);
    }

    /** Whether its nodes fail just as others do in this run: then it says nothing about those. */
    boolean failsAlike(ScenarioRun run, String failure) {
        FailureKind kind =
                run(run) instanceof Outcome.Judged judged ? FailureKind.of(judged.verdict()) : FailureKind.ofCrash();
        return kind.toString().equals(failure);
    }

    /** The run in which others fail, with its nodes. */
    Outcome run(ScenarioRun run) {
        return options.apply(Simulation.of(workload, nodes))
                .nodes(run.plan().nodes().size())
                .clients(run.plan().concurrency())
                .scenario(run.scenario())
                .run();
    }

    /** The picture of a run of other nodes with its options. */
    Spacetime picture(Supplier<Protocol> others, long seed) {
        return options.apply(Simulation.of(workload, others)).seed(seed).picture();
    }

    /** A test of other nodes with its options. */
    Outcome run(Supplier<Protocol> others, Hunt hunt, long number) {
        return options.apply(Simulation.of(workload, others))
                .hunt(hunt)
                .seed(number)
                .run();
    }
}
