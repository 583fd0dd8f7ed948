import glomers.Glomers;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.io.File;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ScheduledMessage;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.broker.region.policy.PolicyMap;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;
import org.apache.activemq.store.kahadb.scheduler.JobSchedulerStoreImpl;

/** Embeds a broker with KahaDB and the scheduler. Each number is a persistent message. */
public final class Messages implements AutoCloseable {
    private static final String URL = "vm://localhost?create=false&jms.watchTopicAdvisories=false"
            + "&jms.prefetchPolicy.queuePrefetch=1&jms.redeliveryPolicy.maximumRedeliveries=-1";
    private static final int JOURNAL_FILE_BYTES = 64 * 1024;

    private static BrokerService broker;

    private final Connection connection = new ActiveMQConnectionFactory(URL).createConnection();
    private final Session plain = connection.createSession(Session.AUTO_ACKNOWLEDGE);
    private final Session transacted = connection.createSession(Session.SESSION_TRANSACTED);

    private Messages() throws JMSException {
        connection.start();
    }

    public static void main(String[] args) throws Exception {
        // Small files and short intervals make the broker roll over, compact and clean up within a test.
        KahaDBPersistenceAdapter store = new KahaDBPersistenceAdapter();
        store.setDirectory(new File(args[0], "kahadb"));
        store.setJournalMaxFileLength(JOURNAL_FILE_BYTES);
        store.setCleanupInterval(2000);
        store.setCompactAcksAfterNoGC(1);
        store.setCompactAcksIgnoresStoreGrowth(true);
        JobSchedulerStoreImpl jobs = new JobSchedulerStoreImpl();
        jobs.setDirectory(new File(args[0], "scheduler"));
        jobs.setJournalMaxFileLength(JOURNAL_FILE_BYTES);
        jobs.setCleanupInterval(2000);
        PolicyEntry policy = new PolicyEntry();
        policy.setMaxBrowsePageSize(100_000);
        policy.setMaxPageSize(100_000); // A browser sees only the messages that are paged in.
        PolicyMap policies = new PolicyMap();
        policies.setDefaultEntry(policy);

        broker = new BrokerService();
        broker.setDataDirectory(args[0]);
        broker.setUseJmx(false);
        broker.setAdvisorySupport(false);
        broker.setPersistenceAdapter(store);
        broker.setSchedulerSupport(true);
        broker.setJobSchedulerStore(jobs);
        broker.setDestinationPolicy(policies);
        broker.start();
        Glomers.serve(Messages.class, Messages::new);
    }

    public void send(String queue, int number) throws JMSException {
        produce(plain, plain.createQueue(queue), message(number));
    }

    public void schedule(int number) throws JMSException {
        Message message = message(number);
        message.setLongProperty(ScheduledMessage.AMQ_SCHEDULED_DELAY, 1000 + number % 4 * 1000);
        produce(plain, plain.createQueue("scheduled"), message);
    }

    public void publish(int number) throws JMSException {
        produce(plain, plain.createTopic("news"), message(number));
    }

    /** Moves a message from one queue to another in a transaction. */
    public void forward(String from, String to) throws JMSException {
        try (MessageConsumer consumer = transacted.createConsumer(transacted.createQueue(from))) {
            Message message = consumer.receive(50);
            if (message != null) {
                produce(transacted, transacted.createQueue(to), message);
            }
            transacted.commit();
        }
    }

    /** Moves all messages of the durable subscription to the queue "published" in a transaction. */
    public void collect() throws JMSException {
        synchronized (Messages.class) { // A subscription has only one subscriber at a time.
            try (Connection subscriber = new ActiveMQConnectionFactory(URL).createConnection()) {
                subscriber.setClientID("subscriber");
                subscriber.start();
                Session session = subscriber.createSession(Session.SESSION_TRANSACTED);
                MessageConsumer consumer = session.createDurableSubscriber(session.createTopic("news"), "all");
                for (Message message = consumer.receive(100); message != null; message = consumer.receive(20)) {
                    produce(session, session.createQueue("published"), message);
                }
                session.commit();
            }
        }
    }

    public List<Integer> published() throws JMSException {
        collect();
        return browse(List.of("published"));
    }

    /** Fills a journal file with garbage: sends a large message to a new queue, and deletes that queue. */
    public void churn(int id) throws Exception {
        ActiveMQQueue queue = new ActiveMQQueue("scratch-" + id);
        produce(plain, queue, plain.createTextMessage("x".repeat(JOURNAL_FILE_BYTES / 2)));
        broker.removeDestination(queue);
    }

    public List<Integer> browse(List<String> queues) throws JMSException {
        List<Integer> numbers = new ArrayList<>();
        for (String queue : queues) {
            try (QueueBrowser browser = plain.createBrowser(plain.createQueue(queue))) {
                for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                    numbers.add(((Message) messages.nextElement()).getIntProperty("number"));
                }
            }
        }
        return numbers;
    }

    private Message message(int number) throws JMSException {
        Message message = plain.createTextMessage("x".repeat(1000));
        message.setIntProperty("number", number);
        return message;
    }

    private static void produce(Session session, Destination destination, Message message) throws JMSException {
        try (MessageProducer producer = session.createProducer(destination)) {
            producer.send(message);
        }
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
