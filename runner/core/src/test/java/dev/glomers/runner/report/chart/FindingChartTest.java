package dev.glomers.runner.report.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FindingChartTest {
    /** Two repeats of each combination of axes such as {@code rate=1,2}. Each has 1 message per op, or 9 with kills. */
    private static List<CellRecord> matrix(String axes) {
        List<Map<String, String>> settings = List.of(Map.of());
        for (String axis : (axes + " repeat=1,2").strip().split(" ", -1)) {
            List<String> words = List.of(axis.split("[=,]", -1));
            settings = settings.stream()
                    .flatMap(setting -> words.stream().skip(1).map(value -> {
                        Map<String, String> longer = new TreeMap<>(setting);
                        longer.put(words.get(0), value);
                        return longer;
                    }))
                    .toList();
        }
        return settings.stream()
                .map(it -> SampleCells.at(it)
                        .with(Metric.MSGS_PER_OP, it.containsValue("kill") ? 9 : 1)
                        .record())
                .toList();
    }

    private static String plot(List<CellRecord> cells) {
        Run run = new Run(Path.of("trial"), SampleRuns.manifest("trial", "?", List.of()), cells);
        Finding finding = Answer.of(Variation.of(run, new ReportChoice(List.of("msgs-per-op"), "node-count")))
                .get(0)
                .findings()
                .get(0);
        return new FindingChart(finding).draw().html().replaceFirst("<p class=.keys.*", "");
    }

    private static List<String> all(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .sorted()
                .toList();
    }

    @Test
    void aSingleCurveHasALinearAxisThatShowsItsGrowth() {
        List<CellRecord> cells = Stream.of(2, 10, 20)
                .map(nodes -> SampleCells.at(Map.of("node-count", nodes.toString()))
                        .with(Metric.MSGS_PER_OP, nodes * nodes)
                        .record())
                .toList();
        assertEquals(List.of("100", "200", "300", "400"), all(">([1-4]00)<", plot(cells)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate=5,10                                      | 2 | 4
            node-count=3,5 nemesis=none,slow,pause,loss    | 2 | 8
            node-count=3,5 strategy=a,b topology=line,grid | 10 | 0
            """)
    void eachFigureOfTheTableHasAMarkWhichIsASmallDotForASettingWithoutColour(String axes, int means, int dots) {
        String plot = plot(matrix(axes));
        assertEquals(
                dots, all("(#" + MarkStyle.Shape.SMALL_CIRCLE.id() + ")", plot).size());
        assertEquals(means + dots, all("(<use)", plot).size());
    }

    @Test
    void aSweepOfTimesIsDrawnToScale() {
        List<Double> xs = all("<use[^>]* x=\"(.*?)%", plot(matrix("flush-interval=1.1s,100ms,200ms"))).stream()
                .map(Double::valueOf)
                .distinct()
                .sorted()
                .toList();
        assertEquals(0.1, (xs.get(1) - xs.get(0)) / (xs.get(2) - xs.get(0)), 0.01);
    }

    @Test
    void theAxisOfTimesHasItsUnit() {
        assertTrue(plot(matrix("flush-interval=1.1s,100ms")).contains("flush-interval in ms"));
    }

    @ParameterizedTest
    @CsvSource({"rate, 5, 10", "strategy, a, b"})
    void aFailedTestIsACross(String axis, String first, String second) {
        List<CellRecord> cells = new ArrayList<>(matrix(axis + "=" + first + "," + second));
        cells.add(SampleCells.at(Map.of(axis, first, "repeat", "3"))
                .with(Metric.MSGS_PER_OP, 0.5)
                .ended(CellStatus.INVALID, 1, "Lost.")
                .record());

        assertEquals(
                1, all("(#" + MarkStyle.Shape.RED_CROSS.id() + ")", plot(cells)).size());
    }
}
