package dev.glomers.runner.report.chart;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Chart;
import java.util.Map;
import java.util.stream.Stream;

/** Pictures in {@code report.html}, which shows one at a time. If there are several, a menu has their names. */
public record Figure(String id, String heading, String control, Map<String, Picture> choices) {
    public Figure(String id, Picture picture) {
        this(id, picture.heading(), "", Map.of("", picture));
    }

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

    /** The picture that Markdown shows, since it has no menu. */
    public Picture first() {
        return choices.values().iterator().next();
    }
}
