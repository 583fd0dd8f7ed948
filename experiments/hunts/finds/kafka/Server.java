import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;

/** Does what kafka-storage.sh and kafka-server-start.sh do, in one JVM. Its argument is a name such as kafka-1. */
public final class Server {
    static final int COUNT = 3;

    static Uuid directoryId(int id) {
        return new Uuid(1, id);
    }

    public static void main(String[] args) throws Exception {
        Path storage = Path.of(System.getenv("GLOMERS_STORAGE"));
        Path config = storage.resolve("server.properties");
        if (!Files.exists(config)) {
            Files.writeString(config, Files.readString(Path.of("server.properties")) + """
                    node.id=%1$s
                    broker.rack=%1$s
                    listeners=PLAINTEXT://kafka-%1$s:9092,CONTROLLER://kafka-%1$s:9093
                    log.dirs=%2$s/a,%2$s/b
                    """.formatted(args[0].substring("kafka-".length()), storage));
            format(config);
        }
        Kafka.main(new String[] {config.toString()});
    }

    private static void format(Path config) throws Exception {
        StringJoiner voters = new StringJoiner(",");
        for (int id = 1; id <= COUNT; id++) {
            voters.add(id + "@kafka-" + id + ":9093:" + directoryId(id));
        }
        String[] arguments = {"format", "--config=" + config, "--cluster-id=" + new Uuid(2, 2), "--initial-controllers=" + voters};
        StorageTool.execute(arguments, System.err);
        new ProcessBuilder("sync").start().waitFor(); // The test begins with a durable installation.
    }
}
