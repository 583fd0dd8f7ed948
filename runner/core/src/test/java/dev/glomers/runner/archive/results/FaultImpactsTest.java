package dev.glomers.runner.archive.results;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.PartitionShape;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FaultImpactsTest {
    private static final String RING = "[:isolated {\"n0\" #{\"n1\"}, \"n1\" #{\"n2\"}, \"n2\" #{\"n0\"}}]";
    private static final String ONE = "[:isolated {\"n0\" #{\"n1\" \"n2\"}, \"n1\" #{\"n0\"}, \"n2\" #{\"n0\"}}]";

    private record Line(long ms, String fields) {}

    private final List<Line> lines = new ArrayList<>();

    private void nemesis(long ms, String f, String result) {
        for (String value : List.of("nil", result)) {
            lines.add(new Line(ms, ":type :info, :process :nemesis, :f :" + f + ", :value " + value));
        }
    }

    private void partition(long fromMs, long toMs, String grudge) {
        nemesis(fromMs, "start-partition", grudge);
        nemesis(toMs, "stop-partition", ":network-healed");
    }

    /** A test of three nodes and 20 s, whose requests are denied for this time. */
    private List<FaultImpact> withOutage(long fromMs, long toMs) {
        for (long ms = 0; ms < 20_000; ms += 100) {
            String outcome = ms >= fromMs && ms <= toMs ? ":fail, :error :temporarily-unavailable" : ":ok";
            lines.add(new Line(ms, ":process 0, :f :read, :value nil, :type :invoke"));
            lines.add(new Line(ms, ":process 0, :f :read, :value nil, :type " + outcome));
        }
        lines.sort(comparingLong(Line::ms));
        String text = IntStream.range(0, lines.size())
                .mapToObj(i -> "{:index %s, :time %s, %s}"
                        .formatted(
                                i, lines.get(i).ms() * 1_000_000, lines.get(i).fields()))
                .collect(joining("\n"));
        History history = HistoryFile.read(new StringReader(text), "history.edn");
        return FaultImpacts.of(new Scene("lin-kv", "", List.of("n0", "n1", "n2"), 1, Fault.kinds(), history));
    }

    private List<Double> downtimes(long fromMs, long toMs) {
        return withOutage(fromMs, toMs).stream().map(FaultImpact::downtime).toList();
    }

    @Test
    void theRecoveryFromARingDoesNotCountForTheNextPartition() {
        partition(2000, 5000, RING);
        partition(5200, 9000, ONE);
        assertEquals(
                List.of(
                        new FaultImpact(
                                "partition", 2, 5, PartitionShape.RING, List.of("n0", "n1", "n2"), false, 4.5, false),
                        new FaultImpact("partition", 5.2, 9, PartitionShape.ONE_NODE, List.of("n0"), true, 0, false)),
                withOutage(2000, 6500));
    }

    @Test
    void aRingTakesOverTheOutageOfAnEarlierFault() {
        partition(2000, 3000, ONE);
        partition(3500, 9000, RING);
        assertEquals(List.of(1.5, 6.0), downtimes(2000, 9500));
    }

    @Test
    void theFirstElectionDoesNotCountForAPartition() {
        partition(100, 5000, ONE);
        assertEquals(List.of(0.0), downtimes(0, 2000));
    }

    @Test
    void aPartitionThatKeepsTheServiceFromStartingCounts() {
        partition(100, 5000, RING);
        assertEquals(List.of(5.4), downtimes(0, 5500));
    }

    @Test
    void aShortKillOfAMajorityHasItsWholeRecovery() {
        nemesis(2000, "kill", "{\"n0\" :killed, \"n1\" :killed}");
        nemesis(2200, "start", "{\"n0\" :started, \"n1\" :started}");
        assertEquals(
                List.of(new FaultImpact("kill", 2, 2.2, null, List.of("n0", "n1"), false, 4, false)),
                withOutage(2000, 6000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill                    | {"n0" :not-running, "n2" :killed}        | n2
            pause                   | {"n10" :paused, "n2" :paused}            | n2 n10
            start-loss              | [:shaped ["n1"] {:percent 20}]           | n1
            start-partition         | [:isolated {"n0" #{"n2"}, "n2" #{"n0"}}] | n0 n2
            start-partition-one-way | [:isolated {"n0" #{"n1"}, "n2" #{"n1"}}] | n1
            """)
    void aFaultNamesTheNodesThatItHit(String f, String result, String nodes) {
        nemesis(2000, f, result);
        assertEquals(nodes, String.join(" ", withOutage(0, 0).get(0).nodes()));
    }

    @Test
    void aFaultThatStrikesAgainHasTheVictimsOfBothTimes() {
        nemesis(2000, "kill", "{\"n2\" :killed}");
        nemesis(3000, "kill", "{\"n0\" :killed}");
        assertEquals(List.of("n0", "n2"), withOutage(0, 0).get(0).nodes());
    }

    @Test
    void thePartitionsOfMaelstromHaveShapesToo() throws IOException {
        Path file = Path.of("../../checkers/src/test/resources/reference/broadcast/ok-latency-partition/history.edn");
        History history = HistoryFile.read(new StringReader(Files.readString(file)), "history.edn");
        assertEquals(
                List.of(PartitionShape.MINORITY, PartitionShape.RING, PartitionShape.ONE_NODE),
                FaultImpacts.of(new Scene("broadcast", "", List.of(), 5, Fault.kinds(), history)).stream()
                        .map(FaultImpact::shape)
                        .toList());
    }

    /** Each word lists the nodes that one node hears. */
    @ParameterizedTest
    @CsvSource({
        "012 012 012, NO_CUT",
        "01 012 12, ONE_LINK",
        "0 12 12, ONE_NODE",
        "01 01 234 234 234, MINORITY",
        "01 01 23 23, HALVES",
        "0 1 2, SEVERAL_PARTS",
        "012 012 01234 234 234, BRIDGE",
        "01 12 20, RING",
        "401 012 123 234 340, RING",
        "012 12 12, ONE_WAY",
        "01 012 123 23, IRREGULAR"
    })
    void theShapeFollowsFromTheLinks(String links, PartitionShape shape) {
        List<String> heard = List.of(links.split(" ", -1));
        List<String> nodes =
                IntStream.range(0, heard.size()).mapToObj(Integer::toString).toList();
        assertEquals(
                shape,
                PartitionShape.of(
                        nodes, (from, to) -> heard.get(nodes.indexOf(to)).contains(from)));
    }
}
