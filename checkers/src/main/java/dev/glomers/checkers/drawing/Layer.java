package dev.glomers.checkers.drawing;

import dev.glomers.checkers.drawing.PointPanel.Point;
import java.util.List;

/**
 * A part of a {@link PointPanel} that shows one series.
 *
 * @param series an index in the chart's legend; -1 for none
 * @param words the tooltip of all points that have no text of their own, with {@code {x}} and {@code {y}} in place of
 *     the values; may be empty
 */
public record Layer(Kind kind, int series, String words, List<Point> points) {
    public enum Kind {
        /** A mark for each point. */
        MARKS,
        /** Small dots, for up to thousands of points. */
        DOTS,
        /** A line through the points, from left to right. */
        CURVE,
        /** A grey line along the best points. It is not in the legend. */
        FRONTIER,
        /** Shaded intervals of the horizontal axis. Each point is an interval from x to y. */
        BANDS
    }

    public static Layer marks(int series, String words, List<Point> points) {
        return new Layer(Kind.MARKS, series, words, points);
    }

    public static Layer curve(int series, List<Point> corners) {
        return new Layer(Kind.CURVE, series, "", corners);
    }
}
