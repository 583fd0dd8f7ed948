import java.io.File;
import java.util.List;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.ScaleDownConfiguration;
import org.apache.activemq.artemis.core.config.amqpBrokerConnectivity.AMQPBrokerConnectConfiguration;
import org.apache.activemq.artemis.core.config.amqpBrokerConnectivity.AMQPMirrorBrokerConnectionElement;
import org.apache.activemq.artemis.core.config.ha.PrimaryOnlyPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicaPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicatedPolicyConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/** Runs one of two brokers. Its arguments are its role, its directory, its own host and port, and those of its peer. */
public final class Broker {
    private Broker() {}

    public static void main(String[] args) throws Exception {
        String self = "tcp://" + args[2];
        String peer = "tcp://" + args[3];
        Configuration configuration = standalone(new File(args[1]), self);
        switch (args[0]) {
            case "member" -> cluster(configuration, self, peer);
            case "scaling-down" ->
                cluster(configuration, self, peer)
                        .setHAPolicyConfiguration(
                                new PrimaryOnlyPolicyConfiguration(new ScaleDownConfiguration().addConnector("peer")));
            case "primary" ->
                cluster(configuration, self, peer)
                        .setHAPolicyConfiguration(new ReplicatedPolicyConfiguration().setCheckForActiveServer(true));
            case "backup" ->
                cluster(configuration, self, peer)
                        .setHAPolicyConfiguration(new ReplicaPolicyConfiguration().setAllowFailBack(true));
            case "source" ->
                configuration.addAMQPConnection(new AMQPBrokerConnectConfiguration("mirror", peer)
                        .setReconnectAttempts(-1)
                        .setRetryInterval(1000)
                        .addElement(new AMQPMirrorBrokerConnectionElement().setDurable(true)));
            case "target" -> {}
            default -> throw new IllegalArgumentException("There is no role " + args[0]);
        }
        ActiveMQServer broker = ActiveMQServers.newActiveMQServer(configuration);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker)));
        broker.start();
        System.out.println("The broker has started.");
        Thread.currentThread().join();
    }

    /** Small thresholds make the broker page, roll over and compact within a test. */
    private static Configuration standalone(File directory, String url) throws Exception {
        AddressSettings settings = new AddressSettings()
                .setMaxSizeMessages(Long.getLong("page-after", -1))
                .setPageSizeBytes(16 * 1024)
                .setMaxReadPageBytes(1 << 30)
                .setMaxDeliveryAttempts(-1)
                .setRedistributionDelay(0);
        Configuration configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setJournalFileSize(128 * 1024)
                .setJournalBufferSize_NIO(64 * 1024)
                .setJournalCompactMinFiles(3)
                .setMaxDiskUsage(-1)
                .addAddressSetting("#", settings)
                .addAcceptorConfiguration("all", url);
        for (String queue : List.of("inbox", "outbox")) {
            configuration.addQueueConfiguration(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST));
        }
        configuration.setBrokerInstance(directory);
        return configuration;
    }

    /** By default, a cluster connection detects duplicates, reconnects forever, and balances messages on demand. */
    private static Configuration cluster(Configuration configuration, String self, String peer) throws Exception {
        return configuration
                .addConnectorConfiguration("self", self)
                .addConnectorConfiguration("peer", peer)
                .addClusterConfiguration(new ClusterConnectionConfiguration()
                        .setName("cluster")
                        .setConnectorName("self")
                        .setStaticConnectors(List.of("peer")));
    }

    private static void stop(ActiveMQServer broker) {
        try {
            broker.stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
