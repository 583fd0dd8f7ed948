import java.io.File;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientConsumer;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/**
 * Starts a broker that pages beyond ten messages, for artemis_orphaned_pages.py, and prints a number of messages. With
 * "send", it sends 100 durable messages. With "receive", it drains the queue.
 */
public final class PagedMessages {
    public static void main(String[] args) throws Exception {
        Configuration configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setMaxDiskUsage(-1)
                .addAddressSetting("#", new AddressSettings().setMaxSizeMessages(10))
                .addQueueConfiguration(QueueConfiguration.of("orders"))
                .addAcceptorConfiguration("clients", "vm://0");
        configuration.setBrokerInstance(new File(args[1]));
        ActiveMQServers.newActiveMQServer(configuration).start();
        ClientSession session = ActiveMQClient.createServerLocator("vm://0")
                .createSessionFactory()
                .createSession()
                .start();

        int messages = 0;
        if (args[0].equals("send")) {
            ClientProducer producer = session.createProducer("orders");
            for (; messages < 100; messages++) {
                producer.send(session.createMessage(true));
            }
        } else {
            ClientConsumer consumer = session.createConsumer("orders");
            while (consumer.receive(10_000) != null) {
                messages++;
            }
        }
        System.out.println(messages);
        Runtime.getRuntime().halt(0); // Ends without a clean shutdown.
    }
}
