package dev.glomers.runner.report.chart;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Chart;
import java.util.stream.Stream;

/** A picture in a page, with the id by which links reach it. */
public record Figure(String id, Picture picture) {
    /**
     * A chart with its texts. It is interactive in a page, and an SVG file beside {@code report.md}.
     *
     * @param file the name of the SVG file; empty if only the page shows the chart
     * @param chart without panels if the caption says everything
     * @param caption how to read the chart, and what it does not show
     */
    public record Picture(String file, String heading, Chart chart, String caption) {}

    public static String sentences(String... sentences) {
        return Stream.of(sentences).filter(it -> !it.isEmpty()).collect(joining(" "));
    }
}
