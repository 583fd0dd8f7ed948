import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.utils.Time;

/** Runs a Kafka broker that is also a KRaft controller, and its clients. Each number is a record of one partition. */
final class KafkaNode implements NumberSet {
    private static final TopicPartition PARTITION = new TopicPartition("numbers", 0);

    private final KafkaProducer<Long, Long> producer =
            new KafkaProducer<>(clientSettings(), new LongSerializer(), new LongSerializer());

    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        Cluster cluster = Cluster.of(args[0]);
        new KafkaRaftServer(new KafkaConfig(serverSettings(cluster), false), Time.SYSTEM).startup();
        try (Admin admin = Admin.create(clientSettings())) {
            while (!createTopic(admin, cluster)) {
                Thread.sleep(200);
            }
        }
        new KafkaNode().serve();
    }

    private static Properties serverSettings(Cluster cluster) throws IOException {
        StringJoiner voters = new StringJoiner(",");
        for (int i = 0; i < cluster.hosts().size(); i++) {
            voters.add(i + "@" + cluster.hosts().get(i) + ":9093");
        }
        Properties settings = new Properties();
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", Integer.toString(cluster.index()));
        settings.put("log.dirs", formatLogDirectory(cluster).toString());
        settings.put("controller.quorum.voters", voters.toString());
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093");
        settings.put("min.insync.replicas", "2");
        settings.put("auto.create.topics.enable", "false");
        // The test is short, so failures must be detected quickly.
        settings.put("broker.session.timeout.ms", "3000");
        settings.put("broker.heartbeat.interval.ms", "500");
        settings.put("replica.lag.time.max.ms", "3000");
        // These settings only save memory and CPU time.
        settings.put("log.cleaner.enable", "false");
        settings.put("log.index.size.max.bytes", "65536");
        return settings;
    }

    /** Does what "kafka-storage.sh format" does. */
    private static Path formatLogDirectory(Cluster cluster) throws IOException {
        Path logs = Files.createDirectories(cluster.storage().resolve("logs"));
        Path meta = logs.resolve("meta.properties");
        if (!Files.exists(meta)) {
            Files.writeString(meta, "version=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAZA\nnode.id=" + cluster.index() + "\n");
        }
        return logs;
    }

    private static Properties clientSettings() {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", "127.0.0.1:9092");
        settings.put("enable.metrics.push", "false");
        settings.put("acks", "all");
        settings.put("request.timeout.ms", "1500");
        settings.put("delivery.timeout.ms", "3000");
        return settings;
    }

    /** Returns whether the topic exists now. Its creation fails until all brokers have registered. */
    private static boolean createTopic(Admin admin, Cluster cluster) throws InterruptedException {
        NewTopic topic = new NewTopic(PARTITION.topic(), 1, (short) cluster.hosts().size());
        try {
            admin.createTopics(List.of(topic)).all().get();
            return true;
        } catch (ExecutionException e) {
            return e.getCause() instanceof TopicExistsException;
        }
    }

    @Override
    public void add(long number) throws Exception {
        producer.send(new ProducerRecord<>(PARTITION.topic(), number)).get();
    }

    @Override
    public List<Long> read() {
        List<Long> numbers = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(clientSettings(), new LongDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
            while (consumer.position(PARTITION) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> numbers.add(record.value()));
            }
        }
        return numbers;
    }
}
