import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Runs a ZooKeeper server and a client of that server. Each number is a znode. */
final class ZooKeeperNode implements NumberSet {
    private static final int SESSION_TIMEOUT_MS = 10_000;

    private ZooKeeper client;

    public static void main(String[] args) throws Exception {
        QuorumPeerConfig config = configure(Cluster.of(args[0]));
        new Thread(() -> runServer(config)).start();
        ZooKeeperNode node = new ZooKeeperNode();
        while (!node.client().getState().isConnected()) {
            Thread.sleep(100);
        }
        node.serve();
    }

    private static QuorumPeerConfig configure(Cluster cluster) throws Exception {
        System.setProperty("zookeeper.admin.enableServer", "false");
        // By default, each transaction log begins with 64 MB of padding.
        System.setProperty("zookeeper.preAllocSize", "256");
        Files.writeString(cluster.storage().resolve("myid"), Integer.toString(cluster.index() + 1));
        Properties settings = new Properties();
        settings.put("dataDir", cluster.storage().toString());
        settings.put("clientPort", "2181");
        settings.put("tickTime", "500");
        settings.put("initLimit", "5");
        settings.put("syncLimit", "2");
        for (int i = 0; i < cluster.hosts().size(); i++) {
            settings.put("server." + (i + 1), cluster.hosts().get(i) + ":2888:3888");
        }
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(settings);
        return config;
    }

    private static void runServer(QuorumPeerConfig config) {
        try {
            new QuorumPeerMain().runFromConfig(config);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    /** Returns the client, which is replaced when its session has expired. */
    private synchronized ZooKeeper client() throws IOException {
        if (client == null || !client.getState().isAlive()) {
            client = new ZooKeeper("127.0.0.1:2181", SESSION_TIMEOUT_MS, event -> {});
        }
        return client;
    }

    @Override
    public void add(long number) throws Exception {
        client().create("/" + number, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Override
    public List<Long> read() throws Exception {
        // Without a sync, a follower may return stale data.
        CompletableFuture<KeeperException.Code> synced = new CompletableFuture<>();
        client().sync("/", (code, path, context) -> synced.complete(KeeperException.Code.get(code)), null);
        if (synced.get() != KeeperException.Code.OK) {
            throw KeeperException.create(synced.get());
        }
        return client().getChildren("/", false).stream()
                .filter(name -> !name.equals("zookeeper"))
                .map(Long::valueOf)
                .toList();
    }
}
