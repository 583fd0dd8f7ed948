package dev.glomers.bench.session;

import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.ServiceNodes;
import dev.glomers.bench.client.traffic.Labels;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.SegmentSplitter;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Builds the simulated network of a test, with its latency, its addresses and its mocks. */
record TestNetwork(TestPlan plan, EventLoop loop, Schedule schedule) {
    /** @param onStorm is called if the nodes send messages without end while no virtual time passes */
    Network create(NetworkLog observer, NodeWarnings warnings, Consumer<EndlessNodes> onStorm) {
        boolean isVirtual = plan.clock() == Clock.VIRTUAL;
        NetworkLog log = schedule.observing(observer);
        Network network = new Network(
                loop,
                plan.latency(),
                isVirtual ? HopDelay.PIPES : HopDelay.NONE,
                schedule.deliveryPolicy(),
                isVirtual ? log.and(new StormWarning(plan.nodes(), plan.hasServers(), loop, onStorm)) : log);
        network.connections().add(new Hosts(plan).addresses());
        network.connections().labelWith(Labels::of);
        if (plan.settings().environment().splitsTcp()) {
            network.connections().changePieces(new SegmentSplitter(new Seed(plan.seed()).fork("pieces")));
        }
        network.sleepWholeMillis();
        network.keepForDead(plan.faults().backlog());
        network.onLateReply(warnings::late);
        boolean hasFaults = schedule.hasScenario() || !plan.faults().isEmpty();
        network.onMisfitReply(reply -> {
            if (reply.isMistake(hasFaults)) {
                warnings.misfit(reply);
            }
        });
        return network;
    }

    /** Starts a server for each mock role. The workload defines how the server responds. */
    void startMocks(Network network, Workload workload) {
        Hosts hosts = new Hosts(plan);

        for (String name : hosts.mocks()) {
            Objects.requireNonNull(workload.mocks().get(name), name)
                    .start(loop, network.connections(), hosts.addressOfMock(name), hosts.addresses());
        }
    }

    Clients clients(Network network, SessionRecorder recorder) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        plan.nodeRoles().forEach(role -> nodes.put(role.name(), plan.nodesOf(role)));
        Clients clients = new Clients(
                loop,
                network,
                new ServiceNodes(nodes, plan.clients().nodes()),
                new Seed(plan.seed()),
                plan.date(),
                recorder::info);
        if (plan.clock() != TestPlan.Clock.VIRTUAL) {
            clients.limitPatience(Clients.REAL_PATIENCE);
        }
        return clients;
    }
}
