package dev.glomers.bench.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The servers that requests can name.
 *
 * @param nodes the nodes of each service
 * @param serving the nodes to which clients are assigned
 */
public record ServiceNodes(Map<String, List<String>> nodes, List<String> serving) {
    /** The node that a client asks, given its own node. Empty if no service and no node has this name. */
    public Optional<String> nodeFor(String name, String own) {
        List<String> ofService = nodes.getOrDefault(name, List.of());
        if (ofService.isEmpty()) {
            return Optional.of(name).filter(node -> nodes.values().stream().anyMatch(each -> each.contains(node)));
        }
        return Optional.of(
                ofService.contains(own) ? own : ofService.get(Math.floorMod(serving.indexOf(own), ofService.size())));
    }
}
