import java.util.List;
import java.util.stream.Collectors;
import org.infinispan.Cache;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.manager.DefaultCacheManager;

/** Runs a member of an Infinispan cluster. Each number is a key of a replicated cache in memory. */
record InfinispanNode(Cache<Long, Long> cache) implements NumberSet {
    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        // jgroups.xml refers to these properties.
        System.setProperty("host", cluster.host());
        System.setProperty(
                "members", cluster.hosts().stream().map(host -> host + "[7800]").collect(Collectors.joining(",")));
        GlobalConfigurationBuilder global = GlobalConfigurationBuilder.defaultClusteredBuilder();
        global.metrics().gauges(false).histograms(false);
        global.transport().nodeName(cluster.host()).addProperty("configurationFile", "jgroups.xml");
        ConfigurationBuilder settings = new ConfigurationBuilder();
        settings.clustering().cacheMode(CacheMode.REPL_SYNC).remoteTimeout(2000);
        settings.clustering().hash().numSegments(8);

        // Members that start at the same moment would each form a cluster of their own.
        Thread.sleep(cluster.index() * 700L);
        DefaultCacheManager manager = new DefaultCacheManager(global.build());
        manager.defineConfiguration("numbers", settings.build());
        new InfinispanNode(manager.getCache("numbers")).serve();
    }

    @Override
    public void add(long number) {
        cache.put(number, number);
    }

    @Override
    public List<Long> read() {
        return List.copyOf(cache.keySet());
    }
}
