package dev.glomers.protocol.set;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Programs;
import dev.glomers.testing.Faults;
import dev.glomers.testing.VirtualNetwork;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ObservedRemoveSetTest {
    private static final List<String> IDS = List.of("n0", "n1", "n2", "n3");

    private static VirtualNetwork network(long seed) throws ProgramArgumentException {
        return VirtualNetwork.of(seed, IDS.size(), Programs.parse(List.of("or-set")));
    }

    private static void change(VirtualNetwork network, String node, String type, int element) {
        assertEquals(
                type + "_ok",
                network.ask(node, Json.body(type).put("element", element)).type());
    }

    private static void assertAllShow(String expected, VirtualNetwork network) {
        network.runFor(Duration.ofSeconds(2));
        for (String node : IDS) {
            assertEquals(expected, elements(network, node), () -> node + network);
        }
    }

    private static String elements(VirtualNetwork network, String node) {
        return network.ask(node, Json.body("read"))
                .body()
                .path("value")
                .valueStream()
                .map(JsonNode::toString)
                .sorted()
                .toList()
                .toString();
    }

    @Test
    void aRemovalOnlyAffectsWhatItsNodeHasSeen() throws ProgramArgumentException {
        VirtualNetwork network = network(1);
        change(network, "n0", "add", 1);
        change(network, "n0", "add", 2);
        assertAllShow("[1, 2]", network);
        network.isolate(List.of("n0"));
        change(network, "n0", "remove", 1);
        change(network, "n0", "remove", 2);
        change(network, "n1", "add", 1);
        network.runFor(Duration.ofSeconds(1));
        network.heal();
        assertAllShow("[1]", network);
        change(network, "n2", "remove", 1);
        assertAllShow("[]", network);
    }

    @Test
    void aKillLosesNothingAndBringsNothingBack() throws ProgramArgumentException {
        VirtualNetwork network = network(1);
        change(network, "n0", "add", 1);
        change(network, "n0", "add", 2);
        assertAllShow("[1, 2]", network);
        change(network, "n0", "remove", 1);
        change(network, "n0", "add", 3);
        network.start("n0", Programs.parse(List.of("or-set")));
        network.init("n0", IDS);
        assertAllShow("[2, 3]", network);
    }

    /** Each node has elements of its own, so that their last op decides. */
    @Test
    void allNodesEndWithTheSameElementsUnderAllFaults() throws ProgramArgumentException {
        for (long seed = 0; seed < 30; seed++) {
            VirtualNetwork network = network(seed);
            network.setFaults(Faults.EVERYTHING);
            Map<Integer, Boolean> expected = new TreeMap<>();
            for (int i = 0; i < 150; i++) {
                int index = network.random().nextInt(IDS.size());
                int element = 10 + index + IDS.size() * network.random().nextInt(5);
                boolean isAdded = network.random().nextBoolean();
                change(network, IDS.get(index), isAdded ? "add" : "remove", element);
                expected.put(element, isAdded);
                network.runFor(Duration.ofMillis(network.random().nextInt(100)));
                if (network.random().nextInt(30) == 0) {
                    network.start(IDS.get(index), Programs.parse(List.of("or-set")));
                    network.init(IDS.get(index), IDS);
                    network.runFor(Duration.ofMillis(1));
                }
            }
            network.setFaults(Faults.EVERYTHING.healed());
            expected.values().removeIf(isAdded -> !isAdded);
            assertAllShow(expected.keySet().toString(), network);
        }
    }
}
