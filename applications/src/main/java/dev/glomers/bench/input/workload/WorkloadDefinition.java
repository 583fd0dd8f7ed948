package dev.glomers.bench.input.workload;

import dev.glomers.bench.workload.NamedWorkload;
import java.util.Optional;

/** What the map {@code workload} of a YAML file defines: requests for Glomers to send, or a program of the user. */
sealed interface WorkloadDefinition permits Definition, SerialDefinition, ProgramDefinition {
    /** The parameters are those of {@link NamedWorkload}. */
    NamedWorkload named(String name, String flag, String text);

    default boolean hasCheckerOfUser() {
        Optional<WorkloadChecks> checks = this instanceof Definition requests
                ? Optional.of(requests.checks())
                : ((ProgramDefinition) this).checks();
        return checks.stream().flatMap(all -> all.checks().stream()).anyMatch(Check::isOfUser);
    }
}
