import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes the nodes of a test, as one of them sees them.
 *
 * @param index the position of this node in {@code hosts}
 * @param hosts the host names of all nodes
 * @param storage the directory whose files survive a restart
 */
record Cluster(int index, List<String> hosts, Path storage) {
    /** Reads the variables that Glomers sets. The node's name is one of n0, n1 and so on. */
    static Cluster of(String node) {
        int size = System.getenv("GLOMERS_PEERS").split(",").length + 1;
        List<String> hosts = IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
        return new Cluster(hosts.indexOf(node), hosts, Path.of(System.getenv("GLOMERS_STORAGE")));
    }

    String host() {
        return hosts.get(index);
    }
}
