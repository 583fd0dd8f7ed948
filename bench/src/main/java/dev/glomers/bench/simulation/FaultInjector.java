package dev.glomers.bench.simulation;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Begins and ends the faults of a script, and remembers which kinds it has begun. */
final class FaultInjector {
    private final SteppedLoop loop;
    private final EventInjector injector;
    private final List<String> nodes;
    private final boolean supportsMachineFaults;
    private final Set<Fault> begun = EnumSet.noneOf(Fault.class);

    /**
     * Ends an attempt whose script needs a fault of a process's disk or clock. The tracer simulates these only if it is
     * told at the start, because writes then take virtual time.
     */
    static final class MachineFaultsNeeded extends RuntimeException {
        private static final long serialVersionUID = 1;

        MachineFaultsNeeded() {
            super("The test starts again with simulated disks and clocks. Do not catch this exception.");
        }
    }

    FaultInjector(SteppedLoop loop, EventInjector injector, List<String> nodes, boolean supportsMachineFaults) {
        this.loop = loop;
        this.injector = injector;
        this.nodes = nodes;
        this.supportsMachineFaults = supportsMachineFaults;
    }

    void partition(Fault kind, Grudge grudge) {
        begun.add(kind);
        injector.inject(kind.begins(), grudge);
    }

    void begin(Fault fault, List<String> targets) {
        begin(fault, targets, FaultParameters.NONE);
    }

    void begin(Fault fault, List<String> targets, FaultParameters parameters) {
        Optional<String> problem = FaultDefinition.of(fault).problem(fault, parameters.valueFor(null), true);
        if (!parameters.values().isEmpty() && problem.isPresent()) {
            throw new IllegalArgumentException(problem.get() + ".");
        }
        if (fault.has(FaultTrait.NEEDS_MACHINE) && !supportsMachineFaults) {
            throw loop.fail(new MachineFaultsNeeded());
        }
        begun.add(fault);
        Op done = injector.inject(fault.begins(), new FaultTarget.Nodes(targets), parameters.valueFor(null));
        if (done.value() instanceof Map<?, ?> results && results.containsValue(Keyword.of("not-supported"))) {
            throw new UnsupportedOperationException("The fault " + fault.label() + " needs nodes that are running"
                    + " processes, but the result was " + results + ".");
        }
        if (done.value() instanceof Map<?, ?> results && results.containsValue(Keyword.of("no-such-data"))) {
            throw new IllegalArgumentException("The fault " + fault.label() + " found no data at "
                    + Edn.write(parameters.values()) + " in the storage directory of " + targets.get(0) + ".");
        }
    }

    void end(Fault fault, List<String> targets) {
        injector.inject(fault.ends(), new FaultTarget.Nodes(targets));
    }

    /** Ends a kind of fault on all nodes, if it has begun since the last such call. */
    void endEverywhere(Fault fault) {
        if (begun.remove(fault)) {
            boolean namesNodes = fault.has(FaultTrait.ENDS_BY_NODE);
            injector.inject(fault.ends(), namesNodes ? new FaultTarget.Nodes(nodes) : null);
        }
    }

    void endAll() {
        // Nodes restart last, so that they do not start with a full disk or behind a partition.
        for (Fault fault : Fault.values()) {
            if (!fault.has(FaultTrait.TAKES_NODES_DOWN) && !fault.has(FaultTrait.CORRUPTS_FILES)) {
                endEverywhere(fault);
            }
        }
        for (Fault fault : Fault.values()) {
            endEverywhere(fault);
        }
    }
}
