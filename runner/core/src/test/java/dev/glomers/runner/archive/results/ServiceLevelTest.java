package dev.glomers.runner.archive.results;

import static dev.glomers.runner.archive.Metric.DOWNTIME;
import static dev.glomers.runner.archive.Metric.INFO_FRACTION;
import static dev.glomers.runner.archive.Metric.LONGEST_OUTAGE;
import static dev.glomers.runner.archive.Metric.THROUGHPUT;
import static dev.glomers.runner.archive.Metric.TIME_TO_RECOVER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.runner.archive.Metric;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times are in milliseconds. */
final class ServiceLevelTest {
    private static final String OK = ":ok";
    private static final String TIMEOUT = ":info, :error :net-timeout";
    private static final String UNAVAILABLE = ":fail, :error [:temporarily-unavailable \"no leader\"]";
    private static final String ABORT = ":fail, :error [:abort nil]";
    private static final double MISSING = -1;

    private final List<Map.Entry<Integer, String>> lines = new ArrayList<>();
    private int processes;
    private int clients = 5;
    private String function = "cas";

    private void op(int time, String fields) {
        lines.add(Map.entry(time, "{:time %d, :type %s}".formatted(time * 1_000_000L, fields)));
    }

    private void request(int start, int latency, String outcome) {
        String rest = ", :process %d, :f :%s, :value nil".formatted(processes++, function);
        op(start, ":invoke" + rest);
        op(start + latency, outcome + rest);
    }

    private void requests(int from, int until, int pause, int latency, String outcome) {
        for (int start = from; start < until; start += pause) {
            request(start, latency, outcome);
        }
    }

    private void partition(int from, int to) {
        op(from, ":info, :process :nemesis, :f :start-partition, :value nil");
        op(from, ":info, :process :nemesis, :f :start-partition, :value [:isolated {\"n0\" #{\"n1\"}}]");
        op(to, ":info, :process :nemesis, :f :stop-partition, :value nil");
        op(to, ":info, :process :nemesis, :f :stop-partition, :value :network-healed");
    }

    private double measured(Metric metric) {
        lines.sort(Comparator.comparing(Map.Entry::getKey));
        String text = String.join("\n", lines.stream().map(Map.Entry::getValue).toList());
        History history = HistoryFile.read(new StringReader(text), "history.edn");
        Scene scene = new Scene("", "", List.of("n0", "n1"), clients, List.of(), history);
        return MetricsReader.of(TestResult.unchecked(Optional.of(scene), List.of()))
                .getOrDefault(metric.label(), MISSING);
    }

    @Test
    void withoutRequestsNothingIsMeasured() {
        partition(0, 1000);
        for (Metric metric : List.of(THROUGHPUT, DOWNTIME, LONGEST_OUTAGE, TIME_TO_RECOVER, INFO_FRACTION)) {
            assertEquals(MISSING, measured(metric), metric.label());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OK,
                ":fail",
                ":fail, :error [:precondition-failed nil]",
                ":fail, :error [:txn-conflict nil]",
                ":fail, :error \"txn-conflict\""
            })
    void aCorrectRefusalIsService(String outcome) {
        requests(0, 5001, 100, 10, outcome);
        assertEquals(10, measured(THROUGHPUT));
        assertEquals(0, measured(DOWNTIME));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                UNAVAILABLE,
                TIMEOUT,
                ":fail, :error :net-timeout",
                ":fail, :error [:crash \"503\"]",
                ABORT,
                ":fail, :error \"connection refused\""
            })
    void anyOtherErrorIsNoService(String outcome) {
        requests(0, 5001, 100, 10, outcome);
        assertEquals(0, measured(THROUGHPUT));
        assertEquals(5000, measured(DOWNTIME));
    }

    @Test
    void anAbortedTransactionIsService() {
        function = "txn";
        requests(0, 5001, 100, 10, ABORT);
        assertEquals(10, measured(THROUGHPUT));
        assertEquals(0, measured(DOWNTIME));
    }

    @Test
    void outagesAddUp() {
        requests(0, 1000, 100, 10, OK);
        requests(1000, 3000, 100, 10, UNAVAILABLE);
        requests(3000, 4000, 100, 10, OK);
        requests(4000, 7000, 100, 100, TIMEOUT);
        requests(7000, 10_000, 100, 10, OK);
        assertEquals(1910 + 3010, measured(DOWNTIME));
        assertEquals(3010, measured(LONGEST_OUTAGE));
        assertEquals(0.3, measured(INFO_FRACTION));
        assertEquals(0.5, measured(Metric.SERVED_FRACTION));
        assertEquals(MISSING, measured(TIME_TO_RECOVER));
    }

    @Test
    void idleTimeIsNoOutage() {
        requests(0, 30_000, 4000, 10, OK);
        request(6000, 10, UNAVAILABLE);
        assertEquals(0, measured(DOWNTIME));
    }

    @Test
    void aSystemThatIsAlwaysSlowHasNoOutage() {
        clients = 1;
        requests(0, 20_000, 2000, 2000, OK);
        assertEquals(0, measured(DOWNTIME));
        assertEquals(0.5, measured(THROUGHPUT));
    }

    @Test
    void aStallIsAnOutageAlthoughItsRequestsSucceed() {
        requests(0, 1000, 100, 10, OK);
        request(1000, 3000, OK);
        requests(4100, 5000, 100, 10, OK);
        assertEquals(3000, measured(DOWNTIME));
    }

    @Test
    void oneNodeThatDoesNotAnswerIsNoOutage() {
        requests(0, 20_000, 2000, 10, OK);
        request(1900, 5000, TIMEOUT);
        request(18_100, 5000, TIMEOUT);
        assertEquals(0, measured(DOWNTIME));
    }

    @Test
    void anOutageAtTheEndCountsWhileAllClientsWait() {
        requests(0, 1000, 100, 10, OK);
        requests(1000, 1500, 100, 5000, TIMEOUT);
        assertEquals(5000, measured(DOWNTIME));
    }

    @Test
    void theWaitForTheFinalReadsDoesNotCount() {
        requests(0, 5001, 100, 10, OK);
        request(15_020, 3000, TIMEOUT);
        assertEquals(10, measured(THROUGHPUT));
        assertEquals(0, measured(DOWNTIME));
    }

    @Test
    void theTimeToRecoverBeginsWhenTheFaultEnds() {
        requests(0, 1000, 100, 10, OK);
        partition(1000, 3000);
        requests(1000, 3700, 100, 100, TIMEOUT);
        requests(3700, 9000, 100, 10, OK);
        assertEquals(710, measured(TIME_TO_RECOVER));
    }

    @Test
    void aFaultWithoutAnOutageNeedsNoTimeToRecover() {
        requests(0, 5000, 100, 10, OK);
        partition(1000, 3000);
        assertEquals(0, measured(TIME_TO_RECOVER));
    }

    @Test
    void aFaultThatOutlastsTheRequestsShowsNoTimeToRecover() {
        requests(0, 5000, 100, 10, UNAVAILABLE);
        partition(1000, 6000);
        assertEquals(MISSING, measured(TIME_TO_RECOVER));
    }
}
