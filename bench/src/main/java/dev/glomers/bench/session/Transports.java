package dev.glomers.bench.session;

import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.MessageTransport;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.database.DatabaseTransport;
import dev.glomers.bench.client.http.HttpClient;
import dev.glomers.bench.client.http.HttpDiagnostics;
import dev.glomers.bench.client.http.HttpTransport;
import dev.glomers.bench.client.http.KeepAlive;
import dev.glomers.bench.plan.ClientProtocol;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.random.Seed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Opens the transports of a test's clients, for the protocol that the plan selects. */
final class Transports {
    private final ClientProtocol protocol;
    private final Clients clients;
    private final HttpDiagnostics diagnostics;
    private final KeepAlive keepAlive;
    private final DatabaseTransport.Services services;
    private final Seed seed;

    Transports(TestPlan plan, Clients clients, HttpDiagnostics diagnostics) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        plan.nodeRoles().forEach(role -> nodes.put(role.name(), plan.nodesOf(role)));
        this.services = new DatabaseTransport.Services(nodes, plan.clients().nodes());
        this.seed = new Seed(plan.seed()).fork("database clients");
        this.protocol = plan.protocol();
        this.clients = clients;
        this.diagnostics = diagnostics;
        this.keepAlive = new KeepAlive(protocol instanceof ClientProtocol.Http http && http.keepAlive());
    }

    /** The transport of a new client of the workload. The caller must close it. */
    Transport<?, ?> open() {
        if (protocol instanceof ClientProtocol.Http http) {
            HttpClient client = clients.openHttp();
            return new ServerTransport(
                    new HttpTransport(client, http.port(), keepAlive, diagnostics),
                    new DatabaseTransport(
                            client.id(), clients.loop(), client.sockets(), services, seed.fork(client.id())));
        }
        return new MessageTransport(clients.open());
    }

    /** Opens clients for the test's own requests, such as {@code init} and readiness probes. */
    Clients clients() {
        return clients;
    }

    HttpDiagnostics diagnostics() {
        return diagnostics;
    }
}
