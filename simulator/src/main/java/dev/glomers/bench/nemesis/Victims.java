package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultScopes.Scope;
import dev.glomers.bench.nemesis.targeting.Grudge;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes and links of a test that each fault may hit.
 *
 * @param all the ids of all nodes
 * @param roles the ids of each role's nodes, by the role's name
 * @param serving the nodes to which the clients send their requests
 * @param adapters those of them that are the workload's own client
 */
public record Victims(
        List<String> all,
        Map<String, List<String>> roles,
        FaultScopes scopes,
        List<String> serving,
        List<String> adapters) {
    /** Some nodes, and the others whose connections with them a fault may break. */
    record Link(List<String> nodes, List<String> peers) {
        boolean joins(String one, String other) {
            return nodes.contains(one) && peers.contains(other) || nodes.contains(other) && peers.contains(one);
        }
    }

    public boolean isLimited(Fault fault) {
        return scopes.scopes().containsKey(fault);
    }

    /** The nodes from which the targets of a fault are drawn. For a link, they are those of its first role. */
    public List<String> of(Fault fault) {
        List<Link> links = links(fault);
        return all.stream()
                .filter(node -> links.stream().anyMatch(link -> link.nodes().contains(node)))
                .toList();
    }

    List<Link> links(Fault fault) {
        List<Scope> ofFault = scopes.scopes().get(fault);
        if (ofFault == null) {
            return List.of(new Link(all, all));
        }
        return ofFault.stream()
                .map(scope -> new Link(
                        nodesOf(scope.role()), scope.peer().map(this::nodesOf).orElse(all)))
                .toList();
    }

    /** The nodes of this node's role, including itself. */
    List<String> replicasOf(String node) {
        return roles.values().stream()
                .filter(role -> role.contains(node))
                .findFirst()
                .orElse(List.of(node));
    }

    /** Whether the fault may cut each of these nodes off from all the others. */
    boolean maySeparate(Fault fault, List<String> nodes) {
        List<Link> links = links(fault);
        return nodes.stream()
                .allMatch(node -> links.stream()
                        .filter(link -> link.nodes().contains(node))
                        .flatMap(link -> link.peers().stream())
                        .toList()
                        .containsAll(Aim.without(nodes, List.of(node))));
    }

    private List<String> nodesOf(String role) {
        return roles.getOrDefault(role, List.of());
    }

    /** Cuts these nodes off from the peers that a partition may separate them from. */
    Grudge isolating(Fault partition, List<String> nodes, boolean dropsInbound, boolean dropsOutbound) {
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (Link link : links(partition)) {
            for (String node : nodes.stream().filter(link.nodes()::contains).toList()) {
                // Within one role, the nodes that are cut off together stay connected, unless nobody else is left.
                List<String> peers = link.peers().stream()
                        .filter(peer ->
                                !peer.equals(node) && (!nodes.contains(peer) || nodes.containsAll(link.peers())))
                        .toList();
                for (String peer : peers) {
                    if (dropsInbound) {
                        drops.computeIfAbsent(node, first -> new LinkedHashSet<>())
                                .add(peer);
                    }
                    if (dropsOutbound) {
                        drops.computeIfAbsent(peer, first -> new LinkedHashSet<>())
                                .add(node);
                    }
                }
            }
        }
        return new Grudge(drops);
    }
}
