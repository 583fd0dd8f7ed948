import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import org.elasticsearch.action.search.SearchResponse;
import org.elasticsearch.client.Client;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.node.NodeBuilder;

/** Runs a node of an Elasticsearch cluster. Each number is a document of an index whose only shard is on every node. */
record ElasticsearchNode(Client client) implements NumberSet {
    private static final String INDEX = "numbers";
    private static final int MAX_DOCUMENTS = 10_000;

    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        Settings.Builder settings = Settings.builder()
                .put("node.name", cluster.host())
                .put("network.host", System.getenv("GLOMERS_ADDRESS"))
                .put("path.home", cluster.storage().toString())
                .put("http.enabled", false)
                .put("index.number_of_shards", 1)
                .put("index.number_of_replicas", cluster.hosts().size() - 1)
                .put("index.refresh_interval", "30s")
                .put("index.store.type", "niofs") // This release cannot unmap files on Java 17.
                .put("discovery.zen.ping.multicast.enabled", false)
                .put("discovery.zen.ping.unicast.hosts", String.join(",", cluster.hosts()))
                .put("discovery.zen.minimum_master_nodes", cluster.hosts().size() / 2 + 1)
                // By default, it takes 90 s to detect a failure.
                .put("discovery.zen.fd.ping_timeout", "1s")
                .put("transport.tcp.connect_timeout", "3s");
        boolean isFirstStart = Files.notExists(cluster.storage().resolve("data"));
        Client client = NodeBuilder.nodeBuilder().settings(settings).node().client();
        if (isFirstStart && cluster.index() == 0) {
            client.admin().indices().prepareCreate(INDEX).addMapping("number", "value", "type=long").get();
        }
        if (isFirstStart) {
            client.admin().cluster().prepareHealth(INDEX).setWaitForGreenStatus().get();
        }
        new ElasticsearchNode(client).serve();
    }

    @Override
    public void add(long number) {
        client.prepareIndex(INDEX, "number", String.valueOf(number)).setSource("value", number).get();
    }

    @Override
    public List<Long> read() {
        if (client.admin().cluster().prepareHealth(INDEX).setWaitForGreenStatus().setTimeout("1s").get().isTimedOut()) {
            throw new IllegalStateException("The index has not recovered yet.");
        }
        client.admin().indices().prepareRefresh(INDEX).get();
        SearchResponse found = client.prepareSearch(INDEX).setSize(MAX_DOCUMENTS).get();
        return Arrays.stream(found.getHits().hits()).map(hit -> Long.valueOf(hit.id())).toList();
    }
}
