package dev.glomers.bench.check;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.ReferenceCase;
import java.util.Optional;

/** The checkers of the workloads, for runs of the real Maelstrom. */
final class WorkloadCheckers {
    private WorkloadCheckers() {}

    /** The checker of the run's workload, held to what the run was held to; if the bench can judge it. */
    static Optional<Checker> of(ReferenceCase reference) {
        CheckOptions options = reference
                .option("--consistency-models")
                .map(models -> CheckOptions.DEFAULT.withConsistencyModels(models.split(",", -1)))
                .orElse(CheckOptions.DEFAULT);
        return Optional.of(reference.workload())
                .filter(workload -> Checkers.workloads().contains(workload) && !reference.differsOnPurpose())
                .map(workload -> Checkers.workloadPart(workload, options.withoutStrictChecks()));
    }
}
