package dev.glomers.bench.session;

import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.sim.Addresses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The addresses and host names by which the nodes of a test find each other. Each node is known by its id. As in Docker
 * Compose, the name of a role resolves to all of its nodes, and {@code app-1} to the first node of the role app.
 */
record Hosts(TestPlan plan) {
    /** Mocks have addresses between those of nodes and those of clients. */
    private static final String MOCK_NETWORK = "198.18.127.";

    Addresses addresses() {
        return new Addresses(plan.nodes(), plan.clock() == Clock.REAL);
    }

    List<String> mocks() {
        return plan.roles().stream().filter(Role::isMock).map(Role::name).toList();
    }

    String addressOfMock(String name) {
        return MOCK_NETWORK + (mocks().indexOf(name) + 1);
    }

    /** The lines for {@code /etc/hosts}. */
    String file() {
        Addresses addresses = addresses();
        StringBuilder lines = new StringBuilder(addresses.hosts());
        for (Role role : plan.namedRoles()) {
            List<String> nodes = plan.nodesOf(role);
            for (int i = 0; i < nodes.size(); i++) {
                // A name on two lines would resolve to the same address twice.
                List<String> names = new ArrayList<>(List.of(role.hostName(i), role.name()));
                role.aliases().stream().filter(alias -> !names.contains(alias)).forEachOrdered(names::add);
                names.remove(nodes.get(i));
                lines.append(addresses.of(nodes.get(i)) + " " + String.join(" ", names) + "\n");
            }
        }
        mocks().forEach(mock -> lines.append(addressOfMock(mock) + " " + mock + "\n"));
        return lines.toString();
    }

    /** What the command and the environment of a node can know about the test. */
    NodeVariables variablesOf(String node) {
        Addresses addresses = addresses();
        List<String> peers = plan.nodesOf(plan.roleOf(node)).stream()
                .filter(other -> !other.equals(node))
                .map(addresses::of)
                .toList();
        Map<String, List<String>> roles = new LinkedHashMap<>();
        for (Role role : plan.namedRoles()) {
            roles.put(
                    role.name(), plan.nodesOf(role).stream().map(addresses::of).toList());
        }
        return new NodeVariables(node, addresses.of(node), peers, roles);
    }
}
