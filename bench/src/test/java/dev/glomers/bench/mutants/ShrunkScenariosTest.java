package dev.glomers.bench.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.junit.Scenarios;
import dev.glomers.bench.nodes.KafkaLogs;
import dev.glomers.bench.nodes.KafkaNode;
import dev.glomers.bench.nodes.Tampered;
import dev.glomers.bench.nodes.Tampering;
import dev.glomers.bench.nodes.WrongStorage;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.node.Protocol;
import dev.glomers.node.Storage;
import dev.glomers.protocol.linkv.WrongLinKv;
import dev.glomers.protocol.raft.WrongRaft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** What was left of failing runs of mutants: they fail still, and right nodes stand it. */
class ShrunkScenariosTest {
    private static final Path PICTURES = Path.of("../docs/scenarios");

    private static Simulation registers(Scenario scenario, Supplier<Protocol> nodes) {
        return Simulation.of("lin-kv", nodes).nodes(3).clients(6).scenario(scenario);
    }

    /** It fails, and docs/faults.md shows how; with {@code -Dgolden=write} the picture is made anew. */
    private static void assertFailsAsShown(Simulation wrong, String name) throws IOException {
        wrong.run().assertInvalid();
        Path picture = PICTURES.resolve(name + ".svg");
        String drawn = wrong.picture().svg().orElseThrow();
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(picture, drawn);
        }
        assertEquals(Files.readString(picture), drawn, () -> picture + " is made anew with -Dgolden=write");
    }

    private static Supplier<Protocol> raft(WrongRaft raft) {
        return WrongLinKv.entryByEntry(raft, "--election-timeout=200ms", "--heartbeat-interval=50ms");
    }

    @Scenarios("/shrunk/read-of-a-deposed-leader.txt")
    void whoDoesNotAskWhetherItLeadsReadsThePast(Scenario scenario) throws IOException {
        assertFailsAsShown(registers(scenario, raft(WrongRaft.READS_UNCONFIRMED)), "read-of-a-deposed-leader");
        registers(scenario, raft(WrongRaft.RIGHT)).run().assertValid();
    }

    @Scenarios("/shrunk/kill-before-the-disk.txt")
    void whoDoesNotWaitForItsDiskLosesWhatItAcknowledged(Scenario scenario) throws IOException {
        Tampering unsynced = new Tampering() {
            @Override
            public Storage storage(Storage right) {
                return WrongStorage.unsynced(right);
            }
        };
        Supplier<Protocol> right = raft(WrongRaft.RIGHT);
        assertFailsAsShown(registers(scenario, () -> new Tampered(right.get(), unsynced)), "kill-before-the-disk");
        registers(scenario, right).run().assertValid();
    }

    @Scenarios("/shrunk/two-logs.txt")
    void twoLeadersOfALogGiveOneOffsetTwice(Scenario scenario) throws IOException {
        assertFailsAsShown(kafka(scenario, KafkaNode::twoLeaders), "two-logs");
        kafka(scenario, () -> new KafkaNode(KafkaLogs::right)).run().assertValid();
    }

    private static Simulation kafka(Scenario scenario, Supplier<Protocol> nodes) {
        return Simulation.of("kafka", nodes).nodes(3).clients(3).scenario(scenario);
    }
}
