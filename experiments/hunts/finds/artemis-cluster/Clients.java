import glomers.Glomers;
import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientConsumer;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientRequestor;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.api.core.management.ManagementHelper;

/**
 * Each number is a durable message that enters the queue "inbox", and may move on to "outbox". The arguments are the
 * brokers to which the clients connect in turn. No client repeats a request.
 */
public final class Clients implements AutoCloseable {
    private static final List<ServerLocator> BROKERS = new ArrayList<>();
    private static int connections;

    private final ClientSessionFactory connection = connect();
    private final ClientSession plain = connection.createSession().start();
    private final ClientSession transacted = connection.createTransactedSession().start();

    private Clients() throws ActiveMQException {}

    public static void main(String[] hosts) throws Exception {
        for (String host : hosts) {
            BROKERS.add(locator(host));
        }
        Glomers.serve(Clients.class, Clients::new);
    }

    private static ServerLocator locator(String host) throws Exception {
        return ActiveMQClient.createServerLocator("tcp://" + host + ":61616?connect-timeout-millis=1000")
                .setUseTopologyForLoadBalancing(false)
                .setCallTimeout(4000)
                .setMinLargeMessageSize(8 * 1024);
    }

    private static synchronized ServerLocator nextBroker() {
        return BROKERS.get(connections++ % BROKERS.size());
    }

    private static ClientSessionFactory connect() {
        for (int attempt = 1; ; attempt++) {
            try {
                return nextBroker().createSessionFactory();
            } catch (Exception e) {
                if (attempt == BROKERS.size()) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    public void send(int number) throws ActiveMQException {
        produce(plain, "inbox", number);
    }

    /** Receives a message, and sends its number to the other queue, in one transaction. */
    public Integer forward() throws ActiveMQException {
        try (ClientConsumer consumer = transacted.createConsumer("inbox", null, 0, -1, false)) {
            ClientMessage message = consumer.receive(200);
            if (message == null) {
                return null;
            }
            int number = number(message);
            produce(transacted, "outbox", number);
            message.acknowledge();
            transacted.commit();
            return number;
        }
    }

    /** Moves all messages of the outbox back to the inbox, as an administrator does. */
    public String moveBack() throws Exception {
        try (ClientRequestor requestor = new ClientRequestor(plain, "activemq.management")) {
            ClientMessage request = plain.createMessage(false);
            ManagementHelper.putOperationInvocation(request, "queue.outbox", "moveMessages", "", "inbox");
            return String.valueOf(ManagementHelper.getResult(requestor.request(request)));
        }
    }

    /** Returns the numbers in both queues of the broker that this client has reached. */
    public List<Integer> read() throws ActiveMQException {
        return browse(transacted);
    }

    /** Returns the numbers in both queues of all these brokers, whose names are separated by spaces. */
    public List<Integer> readFrom(String hosts) throws Exception {
        List<Integer> numbers = new ArrayList<>();
        for (String host : hosts.split(" ")) {
            try (ServerLocator locator = locator(host)) {
                numbers.addAll(browse(locator.createSessionFactory().createSession().start()));
            }
        }
        return numbers;
    }

    private static List<Integer> browse(ClientSession session) throws ActiveMQException {
        List<Integer> numbers = new ArrayList<>();
        for (String queue : List.of("inbox", "outbox")) {
            try (ClientConsumer browser = session.createConsumer(queue, true)) {
                for (ClientMessage next = browser.receive(2000); next != null; next = browser.receive(2000)) {
                    numbers.add(number(next));
                }
            }
        }
        return numbers;
    }

    /** Every fifth message is a large message, whose body has a file of its own. */
    private static int size(int number) {
        return number % 5 == 4 ? Integer.getInteger("large-bytes", 12_000) : 500;
    }

    /** Returns the message's number, or its negation if the body has the wrong size. */
    private static int number(ClientMessage message) {
        int number = message.getIntProperty("number");
        return message.getBodyBuffer().readableBytes() == size(Math.abs(number)) ? number : -Math.abs(number);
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
