import glomers.Glomers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** The operations of experiment.yaml. Each number is the key and the value of a record, so compaction must keep it. */
public final class Operations implements AutoCloseable {
    static final String TOPIC = "numbers";
    static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));

    /** A transaction writes its number to one partition, and the number plus this offset to the other. */
    private static final long TWIN = 1_000_000;
    /** This number is written before the test, which creates the internal topics. */
    private static final long FIRST = TWIN - 1;

    private static final Operator OPERATOR = new Operator();
    private static final KafkaProducer<Long, Long> PRODUCER = producer(Map.of());
    private static ShareGroup group;

    private KafkaProducer<Long, Long> transactional;

    public static void main(String[] args) throws Exception {
        OPERATOR.setUp();
        group = new ShareGroup();
        try (Operations first = new Operations()) {
            first.commit(0, FIRST);
        }
        while (group.receive().isEmpty()) {
            Thread.sleep(500);
        }
        readFrom(1);
        Glomers.serve(Operations.class, Operations::new);
    }

    static Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", "kafka-1:9092,kafka-2:9092,kafka-3:9092");
        settings.put("enable.metrics.push", false);
        settings.put("metric.reporters", "");
        settings.put("request.timeout.ms", 2000);
        settings.put("delivery.timeout.ms", 4500);
        settings.put("max.block.ms", 4500);
        settings.put("default.api.timeout.ms", 4500);
        settings.put("socket.connection.setup.timeout.ms", 2000);
        settings.put("retry.backoff.ms", 300);
        settings.put("reconnect.backoff.ms", 300);
        return settings;
    }

    private static KafkaProducer<Long, Long> producer(Map<String, Object> own) {
        return new KafkaProducer<>(settings(own), new LongSerializer(), new LongSerializer());
    }

    private static ProducerRecord<Long, Long> record(long partition, long number) {
        return new ProducerRecord<>(TOPIC, (int) (partition % PARTITIONS.size()), number, number);
    }

    public void add(long number) throws Exception {
        PRODUCER.send(record(number, number)).get();
    }

    public void commit(Object client, long number) {
        begin(client, number);
        transactional.commitTransaction();
    }

    public void abort(Object client, long number) {
        begin(client, number);
        transactional.flush();
        transactional.abortTransaction();
    }

    private void begin(Object client, long number) {
        if (transactional == null) {
            transactional = producer(Map.of("transactional.id", "client-" + client, "transaction.timeout.ms", 6000));
            transactional.initTransactions();
        }
        transactional.beginTransaction();
        transactional.send(record(number, number));
        transactional.send(record(number + 1, number + TWIN));
    }

    public List<Long> receive() {
        return group.receive();
    }

    /** Each digit of {@code brokers} is the id of a broker. */
    public void reassign(int partition, int brokers) throws Exception {
        OPERATOR.reassign(PARTITIONS.get(partition), Integer.toString(brokers).chars().mapToObj(Character::getNumericValue).toList());
    }

    public void elect() throws Exception {
        OPERATOR.electPreferredLeaders();
    }

    public void move(int partition, int broker, int directory) throws Exception {
        OPERATOR.move(PARTITIONS.get(partition), broker, directory);
    }

    public void changeVoters(int leaving) throws Exception {
        OPERATOR.changeVoters(leaving);
    }

    /** Returns the committed numbers, without their twins. */
    public List<Long> read() throws Exception {
        return readFrom(1).stream().filter(number -> number < FIRST).toList();
    }

    /** Returns what is still wrong after a minute. */
    public List<String> audit() throws Exception {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        synchronized (OPERATOR) {
            List<String> problems = problems();
            while (!problems.isEmpty() && System.nanoTime() - deadline < 0) {
                Thread.sleep(5000);
                problems = problems();
            }
            return problems;
        }
    }

    private static List<String> problems() throws Exception {
        List<String> problems = OPERATOR.unfinishedWork();
        if (!problems.isEmpty()) {
            return problems;
        }
        List<Long> numbers = readFrom(1);
        for (int broker = 2; broker <= Server.COUNT; broker++) {
            List<Long> others = readFrom(broker);
            if (!others.equals(numbers)) {
                problems.add("broker 1 has " + numbers + ", but broker " + broker + " has " + others);
            }
        }
        for (int polls = 0; polls < 20 && !group.received.containsAll(numbers); polls++) {
            group.receive();
        }
        for (long number : new TreeSet<>(numbers)) {
            if (Collections.frequency(numbers, number) > 1) {
                problems.add("duplicated: " + number);
            }
            if (number >= TWIN && !numbers.contains(number - TWIN)) {
                problems.add("half of a transaction: " + number);
            }
            if (!group.received.contains(number)) {
                problems.add("not delivered to the share group: " + number);
            }
        }
        group.received.stream()
                .filter(number -> !numbers.contains(number))
                .forEach(number -> problems.add("only in the share group: " + number));
        return problems;
    }

    /** Reads from this broker if it has a replica in sync, and otherwise from the leader. */
    private static List<Long> readFrom(int broker) throws TimeoutException {
        var settings = settings(Map.of("isolation.level", "read_committed", "client.rack", Integer.toString(broker)));
        List<Long> numbers = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer())) {
            consumer.assign(PARTITIONS);
            consumer.seekToBeginning(PARTITIONS);
            Map<TopicPartition, Long> ends = consumer.endOffsets(PARTITIONS);
            long deadline = System.nanoTime() + Duration.ofSeconds(15).toNanos();
            while (PARTITIONS.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                if (System.nanoTime() - deadline > 0) {
                    throw new TimeoutException("The consumer of broker " + broker + " has not reached " + ends);
                }
                consumer.poll(Duration.ofMillis(200)).forEach(record -> numbers.add(record.value()));
            }
        }
        Collections.sort(numbers);
        return numbers;
    }

    @Override
    public void close() {
        if (transactional != null) {
            transactional.close(Duration.ZERO);
        }
    }
}
