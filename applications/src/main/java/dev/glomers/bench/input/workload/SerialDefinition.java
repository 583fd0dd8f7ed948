package dev.glomers.bench.input.workload;

import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.generator.Generators;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A workload with the check {@code serial}.
 *
 * @param definition has the requests, the login and the setup, but decides no op
 */
record SerialDefinition(
        Definition definition,
        Map<String, RoundClient.Outline> outlines,
        boolean allowsKills,
        List<String> volatileRequests)
        implements WorkloadDefinition {
    @Override
    public NamedWorkload named(String name, String flag, String text) {
        return new NamedWorkload(
                name,
                flag,
                Optional.of(text),
                this::workload,
                options -> List.of(),
                definition.servers(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public boolean hasCheckerOfUser() {
        return false;
    }

    private Workload workload(WorkloadOptions options) {
        DefinedClient.Shared shared = definition.sharedByClients(options);
        return Workload.of(
                        () -> new SerialClient(this, shared),
                        Generators.none(),
                        definition.checks().checker(options))
                .withTolerance(definition.tolerance())
                .withMocks(shared.mocks().servers(shared.mistakes()));
    }
}
