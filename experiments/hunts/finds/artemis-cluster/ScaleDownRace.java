import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.activemq.artemis.api.core.Interceptor;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.ScaleDownConfiguration;
import org.apache.activemq.artemis.core.config.ha.PrimaryOnlyPolicyConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendMessage;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/**
 * Scales the broker A down to B, while a consumer subscribes at B. Exits with 0 only if the consumer gets each message
 * once without a fault, but not if the bridge has lost a connection earlier. The argument is an empty directory.
 */
public final class ScaleDownRace {
    private static final int MESSAGES = 1000;
    private static final long QUIET_MS = 10_000;
    private static final String A = "tcp://127.0.0.1:61716";
    private static final String B = "tcp://127.0.0.1:61717";

    private ScaleDownRace() {}

    public static void main(String[] args) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        try {
            boolean passesControl = deliversEachOnce(new File(args[0], "control"), false);
            System.exit(passesControl && !deliversEachOnce(new File(args[0], "race"), true) ? 0 : 1);
        } catch (Exception e) { // The brokers' threads would keep the JVM alive.
            e.printStackTrace();
            System.exit(2);
        }
    }

    private static boolean deliversEachOnce(File directory, boolean breaksConnection) throws Exception {
        System.out.println(breaksConnection ? "With one broken connection:" : "Without a fault:");
        ActiveMQServer b = start(configure(new File(directory, "b"), B, A));
        ActiveMQServer a = start(configure(new File(directory, "a"), A, B)
                .setHAPolicyConfiguration(
                        new PrimaryOnlyPolicyConfiguration(new ScaleDownConfiguration().addConnector("peer"))));
        a.createQueue(QueueConfiguration.of("inbox").setRoutingType(RoutingType.ANYCAST));
        sendToA("inbox", MESSAGES);
        sendToA("other", 1);
        if (breaksConnection) {
            closeConnectionAtFirstMessage(b);
        }
        List<Integer> received = new CopyOnWriteArrayList<>();
        boolean isCorrect;
        try (ServerLocator locator = ActiveMQClient.createServerLocator(B)) {
            ClientSession session = locator.createSessionFactory().createSession();
            session.start();
            session.createConsumer("other").receive(); // This message has crossed the bridge.
            Thread.sleep(QUIET_MS);
            FutureTask<Void> stop = new FutureTask<>(() -> {
                a.stop();
                return null;
            });
            new Thread(stop).start();
            while (b.locateQueue("inbox") == null && !stop.isDone()) { // The scale-down creates this queue.
                Thread.sleep(1);
            }
            session.createConsumer("inbox").setMessageHandler(message -> received.add(message.getIntProperty("n")));
            stop.get();
            isCorrect = report("After the scale-down", received);
            ActiveMQServer restarted = start(configure(new File(directory, "a"), A, B));
            isCorrect &= report("After A has started again", received);
            restarted.stop();
        }
        b.stop();
        return isCorrect;
    }

    private static void closeConnectionAtFirstMessage(ActiveMQServer broker) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        broker.getRemotingService().addIncomingInterceptor((Interceptor) (packet, connection) -> {
            if (packet instanceof SessionSendMessage send
                    && send.getMessage().containsProperty("n")
                    && isFirst.getAndSet(false)) {
                connection.getTransportConnection().forceClose();
                return false;
            }
            return true;
        });
    }

    private static void sendToA(String queue, int count) throws Exception {
        try (ServerLocator locator = ActiveMQClient.createServerLocator(A)) {
            ClientSession session = locator.createSessionFactory().createTransactedSession();
            ClientProducer producer = session.createProducer(queue);
            for (int n = 0; n < count; n++) {
                producer.send(session.createMessage(true).putIntProperty("n", n));
            }
            session.commit();
        }
    }

    /** Waits until no more messages arrive, and returns whether each has arrived once. */
    private static boolean report(String moment, List<Integer> received) throws InterruptedException {
        int count;
        do {
            count = received.size();
            Thread.sleep(QUIET_MS);
        } while (received.size() > count);
        int distinct = Set.copyOf(received).size();
        System.out.printf("  %s: %d missing, %d duplicated.%n", moment, MESSAGES - distinct, count - distinct);
        return count == MESSAGES && distinct == MESSAGES;
    }

    private static Configuration configure(File directory, String self, String peer) throws Exception {
        Configuration configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setMaxDiskUsage(-1)
                .addAddressSetting("#", new AddressSettings().setRedistributionDelay(0))
                .addQueueConfiguration(QueueConfiguration.of("other").setRoutingType(RoutingType.ANYCAST))
                .addAcceptorConfiguration("all", self)
                .addConnectorConfiguration("self", self)
                .addConnectorConfiguration("peer", peer)
                .addClusterConfiguration(new ClusterConnectionConfiguration()
                        .setName("cluster")
                        .setConnectorName("self")
                        .setStaticConnectors(List.of("peer")));
        configuration.setBrokerInstance(directory);
        return configuration;
    }

    private static ActiveMQServer start(Configuration configuration) throws Exception {
        ActiveMQServer broker = ActiveMQServers.newActiveMQServer(configuration);
        broker.start();
        return broker;
    }
}
