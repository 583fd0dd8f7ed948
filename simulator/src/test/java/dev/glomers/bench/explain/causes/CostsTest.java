package dev.glomers.bench.explain.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.Propagation.Hop;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.workload.Topology;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CostsTest {
    private long now;
    private final MessageJournal journal = new MessageJournal(() -> now);

    private void send(long millis, String src, String dest, String body) {
        now = millis * 1_000_000;
        String json = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}";
        Packet packet = new Packet(src, dest, json.getBytes(StandardCharsets.UTF_8));
        journal.sent(packet);
        now += 100_000_000;
        journal.received(packet);
    }

    private static List<String> texts(Scene scene, MessageJournal journal, @Nullable Object judged) {
        return Costs.of(scene, journal, judged, Topology.GRID, Optional.empty()).stream()
                .map(Cost::text)
                .toList();
    }

    /** The costs of 25 nodes that send a message over each link of one topology, when the test has suggested the grid. */
    private List<Cost> ofLinks(Topology used) {
        journal.begin();
        List<String> nodes = IntStream.range(0, 25).mapToObj(i -> "n" + i).toList();
        used.neighbours(nodes).forEach((src, all) -> all.forEach(dest -> send(0, src, dest, "{\"type\":\"gossip\"}")));
        return Costs.of(
                new Scene("broadcast", "", nodes, 25, Fault.kinds(), new History(List.of())),
                journal,
                null,
                Topology.GRID,
                Optional.empty());
    }

    @Test
    void theSuggestedGridIsNamedWithItsWidthAndItsLinks() {
        List<Cost> costs = ofLinks(Topology.GRID);

        assertEquals(
                new Cost(
                        Cost.Subject.DISTANCE,
                        "The messages followed the suggested topology. In this grid, some nodes are 8 hops apart,"
                                + " which takes 0.8 s without any waiting.\nHint: a node may ignore the topology and choose its own neighbours, as in a star."
                                + " Or test with --topology tree4, which has 5 hops.",
                        800),
                costs.get(0));
        assertEquals(
                "The nodes used 40 links of the suggested topology grid, where a tree such as tree4 needs 24.",
                costs.get(2).text());
        assertEquals(costs.get(0), Cost.ofEdn(Edn.read(Edn.write(costs.get(0).toEdn()))));
    }

    @Test
    void theGridIsNotBlamedForLinksThatTheNodesChose() {
        List<Cost> costs = ofLinks(Topology.LINE);

        assertEquals(2400, costs.get(0).transitMillis());
        assertEquals(
                List.of(),
                costs.stream().filter(cost -> cost.text().contains("grid")).toList());
    }

    @Test
    void theSlowestValueIsFollowedToTheLastNode() {
        journal.begin();
        send(500, "n0", "n1", "{\"type\":\"gossip\"}");
        // The request has waited behind other messages, which is no wait in n0.
        List<Hop> route = List.of(hop("c0", "n0", 600, 1100), hop("n0", "n1", 1200, 1300), hop("n1", "n2", 1700, 1800));
        Scene scene = new Scene("demo", "", List.of("n0", "n1", "n2"), 3, Fault.kinds(), new History(List.of()));
        Propagation propagation = new Propagation(List.of(1_200_000_000L), 13, route);

        assertEquals(
                List.of(
                        "100 % of the messages between nodes have the type gossip, and n0 sends 100 % of all.",
                        "Value 13 took longest, 1.2 s until n2 had it: it waited 0.4 s in n1, and was 0.2 s on its way, in 2"
                                + " hops."),
                Costs.of(scene, journal, null, Topology.GRID, Optional.of(propagation)).stream()
                        .map(Cost::text)
                        .toList());
    }

    private static Hop hop(String src, String dest, long sentMillis, long receivedMillis) {
        return new Hop(src, dest, sentMillis * 1_000_000, receivedMillis * 1_000_000);
    }

    @Test
    void aCountOfAFullJournalIsALowerBoundAndATypeMayHaveACapital() {
        journal.begin();
        History history =
                new Script().call(1000, 10, OpType.OK, 0, "broadcast", 13L).history();
        for (int i = 0; i < 20; i++) {
            send(1100 + 200 * i, "n0", "n1", "{\"Type\":\"sync\",\"Db\":\"" + "x".repeat(1 << 20) + "\"}");
        }
        Object judged = Edn.read("{:workload {:worst-stale [{:element 13}]}}");

        List<String> costs =
                texts(new Scene("demo", "", List.of("n0", "n1"), 1, Fault.kinds(), history), journal, judged);

        assertEquals("There were at least 16 sync messages", costs.get(1).replaceFirst(" for .*", ""));
    }

    @Test
    void aValueThatIsSentToThoseWhoKnowItIsNamed() {
        journal.begin();
        History history =
                new Script().call(1000, 10, OpType.OK, 0, "broadcast", 13L).history();
        for (int i = 0; i < 5; i++) {
            send(1100 + 200 * i, "n0", "n1", "{\"type\":\"gossip\",\"values\":[13]}");
        }
        Object judged = Edn.read("{:workload {:worst-stale [{:element 13}]}}");
        assertEquals(
                "There were 5 gossip messages for 1 value, though 1 would be enough to reach all nodes.",
                texts(new Scene("demo", "", List.of("n0", "n1"), 1, Fault.kinds(), history), journal, judged)
                        .get(1));
    }

    @Test
    void nodesThatSendNothingCostNothing() {
        journal.begin();
        History history =
                new Script().call(1000, 10, OpType.OK, 0, "generate", 1L).history();
        Verdict judged = new Verdict(Validity.VALID, Map.of(), Map.of());
        assertEquals(
                List.of(),
                texts(new Scene("demo", "", List.of("n0"), 1, Fault.kinds(), history), journal, judged.results()));
    }
}
