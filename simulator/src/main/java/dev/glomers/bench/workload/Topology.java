package dev.glomers.bench.workload;

import dev.glomers.wire.Json;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The topologies that broadcast sends to the nodes.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/workload/broadcast.clj">maelstrom.workload.broadcast</a>
 */
public enum Topology {
    LINE,
    /** Nearly a square, with up to four neighbours. */
    GRID,
    TREE,
    TREE2,
    TREE3,
    TREE4,
    TOTAL;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Topology> of(String label) {
        return Arrays.stream(values())
                .filter(topology -> topology.label().equals(label))
                .findFirst();
    }

    /** The neighbours by node. As in Maelstrom, a line of one node has no entries. */
    public Map<String, List<String>> neighbours(List<String> nodes) {
        Map<String, List<String>> neighbours = new LinkedHashMap<>();
        for (int i = 0; i < nodes.size() && (this != LINE || nodes.size() > 1); i++) {
            IntStream indexes = neighbours(i, nodes.size()).filter(index -> index >= 0 && index < nodes.size());
            neighbours.put(nodes.get(i), indexes.mapToObj(nodes::get).toList());
        }
        return neighbours;
    }

    /** The value of a {@code topology} message: node ids to arrays of node ids. */
    public ObjectNode toJson(List<String> nodes) {
        ObjectNode json = Json.object();
        neighbours(nodes).forEach((node, neighbours) -> neighbours.forEach(json.putArray(node)::add));
        return json;
    }

    /** The indexes of a node's neighbours in the list of nodes. Those outside of the list don't exist. */
    private IntStream neighbours(int i, int count) {
        return switch (this) {
            case LINE -> IntStream.of(i - 1, i + 1);
            case GRID -> grid(i, (int) Math.ceil(Math.sqrt(count)));
            case TREE, TREE2 -> tree(i, 2);
            case TREE3 -> tree(i, 3);
            case TREE4 -> tree(i, 4);
            case TOTAL -> IntStream.range(0, count).filter(other -> other != i);
        };
    }

    /** The neighbours are below, above, right and left. */
    private static IntStream grid(int i, int width) {
        int column = i % width;
        return IntStream.of(i + width, i - width, column + 1 < width ? i + 1 : -1, column > 0 ? i - 1 : -1);
    }

    /** The children of node i are nodes {@code i * branches + 1} and the following ones. */
    private static IntStream tree(int i, int branches) {
        int parent = i == 0 ? -1 : (i - 1) / branches;
        return IntStream.concat(IntStream.of(parent), IntStream.rangeClosed(i * branches + 1, i * branches + branches));
    }
}
