package dev.glomers.runner.cli.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.experiment.Limit;
import dev.glomers.runner.report.format.Numbers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rounded figure says the same as the exact one. */
final class RoundedFiguresTest {
    @ParameterizedTest
    @CsvSource({
        "0.9996657, 0.9997, 0.9996, 0.9997, 99.97",
        "0.99999999, 0.99999999, 0.9999, 0.99999999, 99.999999",
        "0.00000002, 0.00000002, 0.00000002, 0.00000002, 0.000002",
        "0.8312, 0.831, 0.8312, 0.8312, 83",
        "1, 1.000, 1, 1, 100",
        "0, 0.000, 0, 0, 0"
    })
    void aShareOnlyLooksLikeAllOrNothingIfItIs(
            double share, String screen, String page, String sentence, String percent) {
        CellRecord cell = SampleCells.cell("a").with(Metric.OK_FRACTION, share).record();
        assertEquals(
                screen,
                TestTable.metric(Metric.OK_FRACTION, 3)
                        .text()
                        .apply(CellGroup.of(List.of(cell)).get(0)));
        assertEquals(page, Numbers.figureOf(cell, Metric.OK_FRACTION));
        assertEquals(sentence, Limit.show(Metric.OK_FRACTION, share));
        assertEquals(percent, Rounding.percent(share));
    }

    @ParameterizedTest
    @CsvSource({
        "600.004, 600.004 ms, 600.004 ms",
        "599.7, 599.7 ms, 599.70 ms",
        "600, 600 ms, 600 ms",
        "612.3, 612 ms, 612.30 ms"
    })
    void aFigureStaysOnItsSideOfItsLimit(double latency, String table, String sentence) {
        Metric metric = Metric.STABLE_MAX;
        CellRecord cell = SampleCells.cell("a")
                .with(metric, latency)
                .expectBelow(metric, 600, "< 600 ms")
                .record();
        assertEquals(
                table,
                TestTable.metric(metric, 0)
                        .text()
                        .apply(CellGroup.of(List.of(cell)).get(0)));
        assertEquals(table, Numbers.withUnitOf(cell, metric));
        assertEquals(sentence, Limit.parse("<= 0.6 s", metric).orElseThrow().showBeside(metric, latency));
    }

    @Test
    void aShareThatEqualsItsLimitInPercentMeetsIt() {
        assertTrue(Limit.parse(">= 99.9 %", Metric.OK_FRACTION).orElseThrow().isMetBy(0.999));
    }
}
