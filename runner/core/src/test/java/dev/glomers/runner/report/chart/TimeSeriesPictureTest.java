package dev.glomers.runner.report.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.runner.archive.CellDetail.TimeSeries;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimeSeriesPictureTest {
    /** Ten ops a second, counted in windows of a second, until the test ended. */
    @ParameterizedTest
    @CsvSource({"3.0, 0, 3", "3.1, 1, 3", "3.9, 9, 4"})
    void aSteadyRateIsDrawnLevelHoweverTheLastWindowEnds(double seconds, int last, int points) {
        TimeSeries.Curve curve =
                new TimeSeries.Curve("read", "ok", 30 + last, List.of(0.1), List.of(1.0), List.of(10, 10, 10, last));
        Figure rate = TimeSeriesPicture.of(new TimeSeries(seconds, 1, List.of(), List.of(curve)))
                .get(1);
        PointPanel panel = (PointPanel) rate.chart().panels().get(0);
        List<Point> drawn = panel.layers().stream()
                .filter(layer -> layer.kind() == Layer.Kind.CURVE)
                .findFirst()
                .orElseThrow()
                .points();
        assertEquals(points, drawn.size());
        drawn.forEach(point -> assertEquals(10, point.y(), 0.001, drawn::toString));
    }
}
