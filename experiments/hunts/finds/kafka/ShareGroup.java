import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** The only member of a share group, which remembers what it has received. */
final class ShareGroup {
    static final String NAME = "workers";

    final Set<Long> received = new ConcurrentSkipListSet<>();

    private final KafkaShareConsumer<Long, Long> consumer = new KafkaShareConsumer<>(
            Operations.settings(Map.of("group.id", NAME, "fetch.max.wait.ms", 1500)), new LongDeserializer(), new LongDeserializer());

    ShareGroup() {
        consumer.subscribe(List.of(Operations.TOPIC));
    }

    /** Receives records, and acknowledges them. */
    synchronized List<Long> receive() {
        List<Long> numbers = new ArrayList<>();
        consumer.poll(Duration.ofMillis(300)).forEach(record -> numbers.add(record.value()));
        received.addAll(numbers);
        consumer.commitSync(Duration.ofSeconds(1));
        return numbers;
    }
}
