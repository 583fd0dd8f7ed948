package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Markup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import java.util.List;
import java.util.function.Function;

/**
 * The SVG of a plot in which each test is a dot. A position across is a share of the width, so that the plot fits any
 * screen, and a position down is in pixels.
 */
public final class Dots {
    /** Mostly Okabe and Ito's colours. None is red, which stands for failures. */
    static final List<String> COLOURS =
            List.of("#0072b2", "#e69f00", "#009e73", "#8a63d2", "#56b4e9", "#cc79a7", "#7f7f7f", "#8a6d00");

    static final String FAILED = "failed";
    static final String MISSED = "missed";
    static final String LIMIT = "bound";

    /** Each page and each file with dots must contain this once. */
    public static final String SHAPES = """
            <defs><circle id="dot0" r="2.8"/><path id="dot1" d="M-2.5 -2.5h5v5h-5z"/>\
            <path id="dot2" d="M0 -3.5l3.5 3.5l-3.5 3.5l-3.5 -3.5z"/><path id="missed" d="M0 -4.5l4.5 8h-9z"/>\
            <path id="failed" d="M-3.5 -3.5l7 7m0 -7l-7 7"/><path id="bound" d="M-6 0h12"/></defs>""";

    private static final int SHAPES_OF_SERIES = 3;

    /** @param place the cell's index in the run, by which the page's script knows it */
    public record Link(String href, int place) {}

    private final Markup markup = new Markup();
    private final Function<CellRecord, Link> links;

    Dots(Function<CellRecord, Link> links) {
        this.links = links;
    }

    Markup markup() {
        return markup;
    }

    static String shape(int series) {
        return "dot" + series % SHAPES_OF_SERIES;
    }

    static String shape(CellRecord cell, int series) {
        return cell.status() != CellStatus.VALID ? FAILED : cell.grade() == Grade.MISSED ? MISSED : shape(series);
    }

    /** Spreads the repeats of a setting from -0.5 to 0.5, so that equal values do not hide each other. */
    static double offset(int repeat, int repeats) {
        return (repeat + 0.5) / repeats - 0.5;
    }

    /** Gives the colour of a series to everything up to {@link #end}. */
    void begin(int series) {
        markup.add("<g data-s=\"$\" fill=\"$\" stroke=\"$\">\n", series, COLOURS.get(series), COLOURS.get(series));
    }

    void end() {
        markup.raw("</g>\n");
    }

    void dot(CellRecord cell, int series, double x, double y) {
        Link link = links.apply(cell);
        // The arrow keys go from dot to dot, so that the tab key can pass a chart in one step.
        markup.add("<a href=\"$\" tabindex=\"-1\">", link.href())
                .add(
                        "<use href=\"#$\" x=\"$%\" y=\"$\" data-c=\"$\"/></a>\n",
                        shape(cell, series), 100 * x, y, link.place());
    }

    void line(String style, double x1, double y1, double x2, double y2) {
        markup.add("<line class=\"$\" x1=\"$%\" y1=\"$\" x2=\"$%\" y2=\"$\"/>\n", style, 100 * x1, y1, 100 * x2, y2);
    }

    void text(String style, double x, double y, String text) {
        markup.add("<text class=\"$\" x=\"$%\" y=\"$\">$</text>\n", style, 100 * x, y, text);
    }

    /** A text in the margin to the left of the plot. */
    void label(String style, double y, String text) {
        markup.text(style + " end", -8, y + 4, text);
    }
}
