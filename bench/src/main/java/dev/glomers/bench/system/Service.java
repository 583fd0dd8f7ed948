package dev.glomers.bench.system;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One part of a system, as a file describes it. It becomes a {@link Role} once the workload is known.
 *
 * @param after the services that must be ready before this one starts
 * @param ready empty if the file does not say when the service is ready
 */
public record Service(
        String name,
        int count,
        Launch.AsProcess launch,
        List<String> after,
        Optional<Ready> ready,
        boolean servesClients,
        List<String> aliases) {
    private static final int DEFAULT_PORT = 8080;

    /** A readiness check, whose port may be that of the workload. A text in the log replaces the port and the request. */
    record Ready(Optional<Integer> port, Optional<String> request, Optional<String> logText, Duration timeout) {}

    public Role toRole(NamedWorkload workload) {
        if (workload.clientProgram().isPresent()) {
            boolean isClient = workload.clientProgram().get().service().equals(name);
            return new Role(
                    name,
                    count,
                    launch,
                    isClient ? new Readiness.Immediate() : ownReadiness(workload),
                    isClient,
                    aliases);
        }
        // A service that gets Maelstrom's messages needs its init message in any case.
        boolean followsWorkload =
                servesClients && (ready.isEmpty() || workload.servers().isEmpty());
        return new Role(
                name,
                count,
                launch,
                followsWorkload ? Readiness.of(workload) : ownReadiness(workload),
                servesClients,
                aliases);
    }

    private Readiness ownReadiness(NamedWorkload workload) {
        if (ready.isEmpty()) {
            return new Readiness.Immediate();
        }
        Ready check = ready.get();
        if (check.logText().isPresent()) {
            return new Readiness.LogText(check.logText().get(), check.timeout());
        }
        int port = check.port().or(() -> workload.servers().map(Servers::port)).orElse(DEFAULT_PORT);
        return check.request().isPresent()
                ? new Readiness.HttpRequest(port, check.request().get(), check.timeout())
                : new Readiness.OpenPort(port, check.timeout());
    }
}
