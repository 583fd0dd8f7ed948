package dev.glomers.bench.session;

import dev.glomers.bench.client.http.HttpDiagnostics;
import dev.glomers.bench.client.http.HttpServer;
import dev.glomers.bench.client.http.MockHandler;
import dev.glomers.bench.client.http.mock.MockServer;
import dev.glomers.bench.plan.ClientProtocol;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.SegmentSplitter;
import dev.glomers.bench.workload.Workload;
import java.util.Objects;
import java.util.function.Consumer;

/** Builds the simulated network of a test, with its latency, its addresses and its mocks. */
record TestNetwork(TestPlan plan, EventLoop loop, Schedule schedule, HttpDiagnostics diagnostics) {
    /** @param onStorm is called if the nodes send messages without end while no virtual time passes */
    Network create(SessionRecorder recorder, NodeWarnings warnings, Consumer<EndlessNodes> onStorm) {
        boolean isVirtual = plan.clock() == Clock.VIRTUAL;
        NetworkLog log = schedule.observing(recorder);
        Network network = new Network(
                loop,
                plan.latency(),
                isVirtual ? HopDelay.PIPES : HopDelay.NONE,
                schedule.deliveryPolicy(),
                isVirtual ? log.and(new StormWarning(plan.nodes(), loop, onStorm)) : log);
        network.connections().add(new Hosts(plan).addresses());
        if (plan.settings().environment().splitsTcp()) {
            network.connections().changePieces(new SegmentSplitter(new Seed(plan.seed()).fork("pieces")));
        }
        network.keepForDead(plan.faults().backlog());
        network.onLateReply(warnings::late);
        boolean hasFaults = schedule.hasScenario() || !plan.faults().isEmpty();
        network.onMisfitReply(reply -> {
            // A fault can make a node answer twice, and then not at all.
            if (!hasFaults || !reply.isOfEarlierRequest()) {
                warnings.misfit(reply);
            }
        });
        return network;
    }

    /** Starts a server for each mock role. The workload defines how the server responds. */
    void startMocks(Network network, Workload workload) {
        Hosts hosts = new Hosts(plan);
        boolean keepAlive = plan.protocol() instanceof ClientProtocol.Http http && http.keepAlive();
        for (String name : hosts.mocks()) {
            MockHandler routes = Objects.requireNonNull(workload.mocks().get(name), name);
            MockServer server = new MockServer(name, routes, hosts.addresses(), diagnostics);
            HttpServer.start(loop, network.connections(), name, hosts.addressOfMock(name), keepAlive, server);
        }
    }
}
