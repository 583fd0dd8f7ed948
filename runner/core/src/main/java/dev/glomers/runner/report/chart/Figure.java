package dev.glomers.runner.report.chart;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Chart;
import java.util.stream.Stream;

/**
 * A chart with its texts. It is interactive in a page.
 *
 * @param chart without panels if the caption says everything
 * @param caption how to read the chart, and what it does not show
 */
public record Figure(String id, String heading, Chart chart, String caption) {
    public static String sentences(String... sentences) {
        return Stream.of(sentences).filter(it -> !it.isEmpty()).collect(joining(" "));
    }
}
