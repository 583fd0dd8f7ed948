import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.IAtomicReference;
import java.util.Arrays;
import java.util.List;

/** Runs a member of a Hazelcast cluster. One atomic reference has all numbers, and changes only by compare-and-set. */
record HazelcastNode(IAtomicReference<long[]> numbers) implements NumberSet {
    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        Config config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.initial.min.cluster.size", String.valueOf(cluster.hosts().size()))
                .setProperty("hazelcast.partition.count", "7")
                // By default, it takes minutes to detect a failure, and to merge the parts of a cluster.
                .setProperty("hazelcast.heartbeat.interval.seconds", "1")
                .setProperty("hazelcast.max.no.heartbeat.seconds", "5")
                .setProperty("hazelcast.merge.first.run.delay.seconds", "5")
                .setProperty("hazelcast.merge.next.run.delay.seconds", "5");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getMulticastConfig().setEnabled(false);
        cluster.hosts().forEach(host -> join.getTcpIpConfig().setEnabled(true).addMember(host + ":5701"));
        new HazelcastNode(Hazelcast.newHazelcastInstance(config).getAtomicReference("numbers")).serve();
    }

    @Override
    public void add(long number) {
        long[] before = numbers.get();
        long[] after = before == null ? new long[1] : Arrays.copyOf(before, before.length + 1);
        after[after.length - 1] = number;
        if (!numbers.compareAndSet(before, after)) {
            throw new IllegalStateException("Another update came first.");
        }
    }

    @Override
    public List<Long> read() {
        long[] all = numbers.get();
        return all == null ? List.of() : Arrays.stream(all).boxed().toList();
    }
}
