package dev.glomers.runner.archive.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.runner.archive.Metric;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReadAndWriteLatencyTest {
    private static final String OPS = """
            {:time 0, :type :invoke, :process 0, :f :assign}
            {:time 0, :type :ok, :process 0, :f :assign}
            {:time 0, :type :invoke, :process 0, :f :poll}
            {:time 2000000, :type :ok, :process 0, :f :poll}
            {:time 2000000, :type :invoke, :process 0, :f :send}
            {:time 9000000, :type :ok, :process 0, :f :send}
            """;

    private static Map<String, Double> metrics(String workload) {
        MetricsReader reader = new MetricsReader();
        reader.addHistory(
                new Scene(workload, "", List.of("n0"), 1, List.of(), HistoryFile.read(new StringReader(OPS), "ops")));
        return reader.byName();
    }

    @Test
    void pollsAndSendsAreMeasuredApartWithoutTheOpsThatSendNoRequest() {
        assertEquals(2, metrics("kafka").get(Metric.READ_P50.label()));
        assertEquals(7, metrics("kafka").get(Metric.WRITE_P50.label()));
        assertEquals(2, metrics("kafka").get(Metric.READ_P99.label()));
        assertEquals(7, metrics("kafka").get(Metric.WRITE_P99.label()));
    }

    @Test
    void theNamesOfAUsersRequestsSayNothing() {
        assertNull(metrics("mine").get(Metric.READ_P50.label()));
    }
}
