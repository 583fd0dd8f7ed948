import jakarta.jms.Connection;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.File;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;

/**
 * Starts a broker with KahaDB's default settings, for activemq_unsynced_journal.py, and prints a number of messages.
 * With "send", it commits transactions until the journal has a second file. With "receive", it drains the queue.
 */
public final class Transactions {
    public static void main(String[] args) throws Exception {
        BrokerService broker = new BrokerService();
        broker.setDataDirectory(args[1]);
        broker.setUseJmx(false);
        broker.start();
        Connection connection = new ActiveMQConnectionFactory("vm://localhost?create=false").createConnection();
        connection.start();
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        Queue queue = session.createQueue("orders");

        int messages = 0;
        if (args[0].equals("send")) {
            MessageProducer producer = session.createProducer(queue);
            while (!new File(args[1], "localhost/KahaDB/db-2.log").exists()) {
                for (int i = 0; i < 10; i++, messages++) {
                    producer.send(session.createTextMessage("x".repeat(100_000)));
                }
                session.commit();
            }
        } else {
            MessageConsumer consumer = session.createConsumer(queue);
            while (consumer.receive(10_000) != null) {
                session.commit();
                messages++;
            }
        }
        System.out.println(messages);
        Runtime.getRuntime().halt(0); // Ends without a clean shutdown.
    }
}
