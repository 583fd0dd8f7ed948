package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UnansweredRequestsTest {
    private final Map<Long, String> opsByMillis = new TreeMap<>();
    private int clients;

    private void add(long millis, Object process, String type, String f) {
        opsByMillis.put(
                millis, "{:time %d :process %s :f :%s :type %s}".formatted(millis * 1_000_000, process, f, type));
    }

    private void answered(String f, long millis) {
        add(millis, ++clients, ":invoke", f);
        add(millis + 1, clients, ":ok", f);
    }

    private void unanswered(String f, long millis) {
        add(millis, ++clients, ":invoke", f);
        add(millis + 5_000, clients, ":info :error :net-timeout", f);
    }

    private void nemesis(String f, long millis) {
        add(millis, ":nemesis", ":info", f);
        add(millis + 1, ":nemesis", ":info", f);
    }

    private List<String> sentences() {
        History history = HistoryFile.read(new StringReader(String.join("\n", opsByMillis.values())), "history.edn");
        return UnansweredRequests.in(new Scene("test", "", List.of("n0"), 1, Fault.kinds(), history)).stream()
                .map(UnansweredRequests::sentence)
                .toList();
    }

    @Test
    void aNodeIsSilentSinceTheFirstOfItsLastTimeouts() {
        unanswered("add", 100);
        answered("add", 6_000);
        unanswered("add", 7_000);
        unanswered("read", 8_000);

        assertEquals(List.of("Node n0 has not answered since 7.00 s."), sentences());
    }

    @Test
    void aNodeThatAnswersAgainIsNotSilent() {
        unanswered("add", 100);
        answered("add", 6_000);

        assertEquals(List.of(), sentences());
    }

    @Test
    void aNodeCanBeSilentForOneFunction() {
        unanswered("add", 100);
        answered("read", 6_000);

        assertEquals(List.of("Node n0 has not answered any add since 0.10 s."), sentences());
    }

    @Test
    void aPartitionExplainsTimeouts() {
        unanswered("add", 100);
        nemesis("start-partition", 500);
        unanswered("add", 6_000);
        nemesis("stop-partition", 10_500);

        assertEquals(List.of(), sentences());
    }

    @Test
    void partitionsDoNotExplainASilenceThatLastsThroughThePauseBetweenThem() {
        nemesis("start-partition", 50);
        unanswered("add", 100);
        nemesis("stop-partition", 2_000);
        nemesis("start-partition", 4_000);

        assertEquals(List.of("Node n0 has not answered since 0.10 s."), sentences());
    }
}
