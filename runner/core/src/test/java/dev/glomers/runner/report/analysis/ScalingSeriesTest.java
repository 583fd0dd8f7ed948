package dev.glomers.runner.report.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScalingSeriesTest {
    @TempDir
    private Path folder;

    /** A cell of the case "raft", of ten seconds. */
    private static SampleCells cell(int rate, double ops, double medianMillis) {
        return cell(Map.of("rate", Integer.toString(rate), "time-limit", "10"), rate, ops, medianMillis);
    }

    private static SampleCells cell(Map<String, String> parameters, int rate, double ops, double medianMillis) {
        return SampleCells.at(parameters)
                .named("raft")
                .with(Metric.OPS, ops)
                .with(Metric.MSGS_PER_OP, rate)
                .with(Metric.OP_P50, medianMillis);
    }

    private Variation variation(SampleCells... cells) {
        Run run =
                Archive.read(SampleRuns.write(Archive.open(folder), "trial", "How far?", List.of(cells), cells.length));
        return Variation.of(run);
    }

    private void assertReach(String worksUpTo, String limitAt, String why, SampleCells... cells) {
        ScalingSeries scaled = ScalingSeries.of(variation(cells)).get(0);
        assertEquals(
                List.of("raft", "rate", worksUpTo, limitAt, why),
                List.of(scaled.name(), scaled.parameter(), scaled.worksUpTo(), scaled.limitAt(), scaled.why()));
    }

    @Test
    void aCaseEndsWhereItsClientsCanAskNoFaster() {
        assertReach(
                "100",
                "1000",
                "Replies take 60 ms, so all clients wait: 333 ops a second instead of 1,000.",
                cell(1000, 3330, 60),
                cell(10, 97, 60),
                cell(100, 1010, 60));
    }

    @Test
    void aCaseEndsWhereItMissesAnExpectation() {
        assertReach(
                "100",
                "200",
                "A test missed its expectations: op-latency.p50 < 30 ms.",
                cell(10, 100, 10),
                cell(100, 1000, 29),
                cell(200, 2000, 31).expectBelow(Metric.OP_P50, 30, "< 30 ms"));
    }

    @Test
    void aCaseEndsWithTheFirstCellThatIsNotValid() {
        assertReach(
                "10",
                "100",
                "No request succeeded.",
                cell(10, 100, 10),
                cell(100, 1000, 10).ended(CellStatus.INVALID, 1, "No request succeeded. There are anomalies."),
                cell(200, 2000, 10));
    }

    /** Three repeats of each of the rates 10, 100 and 200, with these median latencies. */
    private static SampleCells[] repeated(double... medianMillis) {
        return IntStream.range(0, medianMillis.length)
                .mapToObj(i -> {
                    int rate = List.of(10, 100, 200).get(i / 3);
                    Map<String, String> parameters = Map.of(
                            "rate", Integer.toString(rate), "time-limit", "10", "repeat", Integer.toString(i % 3 + 1));
                    return cell(parameters, rate, 10 * rate, medianMillis[i]).seeded(i % 3);
                })
                .toArray(SampleCells[]::new);
    }

    @Test
    void aRepeatedCellThatIsNotValidOnceEndsTheCase() {
        SampleCells[] cells = repeated(10, 10, 10, 10, 10, 10, 10, 10, 10);
        cells[4].ended(CellStatus.INVALID, 1, "No request succeeded.");
        assertReach("10", "100", "No request succeeded.", cells);
    }

    @Test
    void risingCostsAreNoLimit() {
        assertReach("200", "–", "No limit reached.", repeated(10, 10, 10, 20, 20, 20, 39, 40, 41));
    }

    @Test
    void twoValuesOrTwoParametersAreNoRamp() {
        assertTrue(ScalingSeries.of(variation(cell(10, 100, 10), cell(100, 1000, 10)))
                .isEmpty());
        assertTrue(ScalingSeries.of(variation(
                        cell(10, 100, 10).with(Map.of("latency", "1")),
                        cell(100, 1000, 10).with(Map.of("latency", "1")),
                        cell(200, 2000, 10).with(Map.of("latency", "2"))))
                .isEmpty());
    }
}
