import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientConsumer;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

/** Keeps each number as a durable message in a queue of the Artemis broker that n0 runs. */
final class ArtemisNode implements NumberSet {
    private static final String URL = "tcp://n0:61616";
    private static final String QUEUE = "numbers";

    private final ServerLocator broker;

    private ArtemisNode(ServerLocator broker) {
        this.broker = broker;
    }

    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        if (cluster.index() == 0) {
            Configuration configuration = new ConfigurationImpl()
                    .setSecurityEnabled(false)
                    .setJournalType(JournalType.NIO)
                    .setJournalFileSize(1 << 20)
                    .setMaxDiskUsage(-1)
                    .addAcceptorConfiguration("clients", URL)
                    .addQueueConfiguration(QueueConfiguration.of(QUEUE).setRoutingType(RoutingType.ANYCAST));
            configuration.setBrokerInstance(cluster.storage().toFile());
            new EmbeddedActiveMQ().setConfiguration(configuration).start();
        }
        new ArtemisNode(ActiveMQClient.createServerLocator(URL).setCallTimeout(900)).serve();
    }

    @Override
    public void add(long number) throws Exception {
        try (ClientSessionFactory connection = broker.createSessionFactory();
                ClientSession session = connection.createSession()) {
            session.createProducer(QUEUE).send(session.createMessage(true).putLongProperty("number", number));
        }
    }

    /** Browses the queue, which leaves its messages there. */
    @Override
    public List<Long> read() throws Exception {
        List<Long> numbers = new ArrayList<>();
        try (ClientSessionFactory connection = broker.createSessionFactory();
                ClientSession session = connection.createSession();
                ClientConsumer browser = session.createConsumer(QUEUE, true)) {
            session.start();
            for (ClientMessage message = browser.receiveImmediate();
                    message != null;
                    message = browser.receiveImmediate()) {
                numbers.add(message.getLongProperty("number"));
            }
        }
        return numbers;
    }
}
