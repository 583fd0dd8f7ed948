package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.BehaviourCurve;
import dev.glomers.runner.report.chart.Figure;
import java.util.ArrayList;
import java.util.List;

/** Draws how the number of behaviours has grown with the tests of a hunt. */
final class BehaviourPicture {
    private static final int HEIGHT = 180;

    /** About as many as the chart has pixels. */
    private static final int MAX_STEPS = 500;

    private BehaviourPicture() {}

    static Figure of(BehaviourCurve curve) {
        List<Point> corners = new ArrayList<>(List.of(Point.corner(0, 0)));
        List<BehaviourCurve.Step> steps = curve.steps();
        int stride = 1 + steps.size() / MAX_STEPS;
        // The last step is always drawn.
        for (int i = (steps.size() - 1) % stride; i < steps.size(); i += stride) {
            BehaviourCurve.Step step = steps.get(i);
            corners.add(
                    Point.corner(step.tests(), corners.get(corners.size() - 1).y()));
            corners.add(Point.corner(step.tests(), step.behaviours()));
        }
        corners.add(Point.corner(curve.tests(), curve.behaviours()));
        PointPanel panel = new PointPanel(
                "",
                HEIGHT,
                new Axis("tests, in the order of their seeds", Scale.until(curve.tests())),
                new Axis("different behaviours", Scale.over(List.of(0.0, (double) curve.behaviours()), false)),
                List.of(Layer.curve(0, corners)),
                List.of());
        String title = "Whether the hunt still finds new behaviour";
        List<Chart.Entry> legend = List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), "seen so far"));
        String caption =
                "A behaviour is a kind of log line, a reached assertion, or a kind of message that a node sends"
                        + " after a certain message or after certain faults. While the curve rises, more tests reach more of the"
                        + " system. A flat curve does not prove that no bug is left.";
        return new Figure("behaviours", title, Chart.of(title, legend, List.of(panel)), caption);
    }
}
