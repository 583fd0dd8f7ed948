import glomers.Glomers;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientConsumer;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.api.core.management.QueueControl;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/** Embeds a broker. Each number is a durable message that enters the queue "inbox", and may move on to "outbox". */
public final class Messages implements AutoCloseable {
    private static final String URL = "vm://0";
    private static final List<String> QUEUES = List.of("inbox", "outbox");

    private static ActiveMQServer broker;
    private static ServerLocator locator;

    private final ClientSessionFactory connection;
    private final ClientSession plain;
    private final ClientSession transacted;

    private Messages() throws Exception {
        connection = locator.createSessionFactory();
        plain = connection.createSession().start();
        transacted = connection.createTransactedSession().start();
    }

    public static void main(String[] args) throws Exception {
        // Small thresholds make the broker page, roll over and compact within a test.
        AddressSettings paging = new AddressSettings()
                .setMaxSizeMessages(10)
                .setPageSizeBytes(8 * 1024)
                .setMaxReadPageBytes(1 << 30)
                .setMaxDeliveryAttempts(-1);
        Configuration configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setJournalFileSize(64 * 1024)
                .setJournalBufferSize_NIO(32 * 1024)
                .setJournalCompactMinFiles(3)
                .setMaxDiskUsage(-1)
                .addAddressSetting("#", paging)
                .addAcceptorConfiguration("clients", URL);
        QUEUES.forEach(queue -> configuration.addQueueConfiguration(QueueConfiguration.of(queue)));
        configuration.setBrokerInstance(new File(args[0]));
        broker = ActiveMQServers.newActiveMQServer(configuration);
        broker.start();
        locator = ActiveMQClient.createServerLocator(URL).setMinLargeMessageSize(8 * 1024);
        Glomers.serve(Messages.class, Messages::new);
    }

    public void send(int number) throws ActiveMQException {
        produce(plain, "inbox", number);
    }

    /** Receives a message, and sends its number to the other queue, in one transaction. */
    public void forward() throws ActiveMQException {
        try (ClientConsumer consumer = transacted.createConsumer("inbox", null, 0, -1, false)) {
            ClientMessage message = consumer.receive(50);
            if (message != null) {
                produce(transacted, "outbox", number(message));
                message.acknowledge();
            }
            transacted.commit();
        }
    }

    /** Moves all messages of a queue to the other one, as an administrator does. */
    @SuppressWarnings("removal")
    public int move(String from, String to) throws Exception {
        return ((QueueControl) broker.getManagementService().getResource("queue." + from)).moveMessages(null, to);
    }

    public void compact() throws Exception {
        broker.getStorageManager().getMessageJournal().scheduleCompactAndBlock(5);
    }

    /** Receives all messages, and puts them back by a rollback. */
    public List<Integer> read() throws ActiveMQException {
        List<Integer> numbers = new ArrayList<>();
        synchronized (Messages.class) { // Concurrent readers would share the messages.
            for (String queue : QUEUES) {
                try (ClientConsumer consumer = transacted.createConsumer(queue)) {
                    for (ClientMessage next = consumer.receive(1000); next != null; next = consumer.receive(1000)) {
                        numbers.add(number(next));
                    }
                }
            }
            transacted.rollback();
        }
        return numbers;
    }

    /** Every fifth message is a large message, whose body has a file of its own. */
    private static int size(int number) {
        return number % 5 == 4 ? 12_000 : 1000;
    }

    /** Returns the message's number, or its negation if the body has the wrong size. */
    private static int number(ClientMessage message) {
        int number = message.getIntProperty("number");
        return message.getBodySize() == size(Math.abs(number)) ? number : -Math.abs(number);
    }

    private static void produce(ClientSession session, String queue, int number) throws ActiveMQException {
        ClientMessage message = session.createMessage(true).putIntProperty("number", number);
        try (ClientProducer producer = session.createProducer(queue)) {
            producer.send(message.writeBodyBufferBytes(new byte[size(Math.abs(number))]));
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
