package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who ran a test, and what was asked, by the logs that each version leaves. */
final class TestFactsTest {
    private static final String HIDDEN = "#object[jepsen.util.Forgettable \"0x1\" (jepsen.generator.TimeLimit {})]";

    @TempDir
    private Path folder = Path.of("");

    private TestFacts facts(String test) throws IOException {
        Path store = Files.createDirectories(folder.resolve("store/pn-counter/renamed"));
        Files.writeString(
                store.resolve("jepsen.log"),
                "2024-01-26 11:22:03,000{GMT}\tINFO\t[main] jepsen.core: Running test:\n" + test + "\n");
        return TestFacts.of(store);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "maelstrom 0.2.0 | {:bin \"n\" :workload :echo}",
                "maelstrom 0.2.1 | {:args [] :bin \"n\" :workload :echo :generator (jepsen.generator.TimeLimit {})}",
                "maelstrom 0.2.2 or 0.2.3 | {:args [] :availability nil :bin \"n\" :workload :echo :generator (x {})}",
                "maelstrom 0.2.4 | {:args [] :availability nil :bin \"n\" :workload :echo :generator " + HIDDEN + "}",
                "maelstrom 0.2.2 or later | {:args [] :availability nil :bin \"n\" :workload :echo}",
                "maelstrom | {:workload :echo}",
                "jepsen | {:name \"zookeeper\" :nodes [\"n1\"]}",
                "bench | {:workload :echo :clock :virtual}"
            })
    void theVersionFollowsFromTheKeysInTheLog(String harness, String test) throws IOException {
        assertEquals(harness, facts(test.replace(" :", "\n :")).harness());
    }

    @Test
    void theBenchWritesItsVersionIntoTheResults() throws IOException {
        Path store = Files.createDirectories(folder.resolve("a"));
        Files.writeString(store.resolve("results.edn"), "{:valid? true, :bench {:version \"1.0.0\"}}");

        assertEquals("bench 1.0.0", TestFacts.of(store).harness());
    }

    @Test
    void defaultsAreLeftOut() throws IOException {
        TestFacts facts = facts("""
                {:args ["-v" "3"]
                 :availability :total
                 :bin "./a/node"
                 :concurrency 6
                 :latency {:mean 100, :dist :exponential}
                 :max-txn-length 4
                 :nodes ["n0" "n1" "n2"]
                 :rate 12.5
                 :topology :tree4
                 :workload :broadcast}""");

        assertEquals(
                Map.of(
                        "args", "-v 3",
                        "availability", "total",
                        "command", "node",
                        "concurrency", "6",
                        "latency", "100",
                        "latency-dist", "exponential",
                        "node-count", "3",
                        "rate", "12.5",
                        "topology", "tree4",
                        "workload", "broadcast"),
                facts.parameters());
        assertEquals(List.of(), facts.argv());
    }

    @Test
    void withoutALogTheWorkloadIsTheFoldersName() throws IOException {
        Path store = Files.createDirectories(folder.resolve("store/g-set/20240126T112202.775Z"));

        TestFacts facts = TestFacts.of(store);

        assertEquals(Map.of("workload", "g-set"), facts.parameters());
        assertEquals("maelstrom", facts.harness());
        assertEquals(Duration.ZERO, facts.duration());
    }
}
