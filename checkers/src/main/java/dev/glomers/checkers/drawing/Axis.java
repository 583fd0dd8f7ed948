package dev.glomers.checkers.drawing;

import dev.glomers.checkers.drawing.LabelPlacement.Spot;
import dev.glomers.checkers.text.UnitFormat;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** An axis of a chart.
 *
 * @param name the name with the unit; empty if another text names the axis
 */
public record Axis(String name, Scale scale) {
    /** Hides the rounding errors of binary fractions. */
    private static final MathContext DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);

    private static final int GAP = 8;
    private static final int LINE_HEIGHT = 14;

    /** A number at the axis. Its position is a fraction of the axis' length. */
    record Tick(double position, String text) {}

    public String title() {
        return scale.logarithmic() ? name + " (logarithmic)" : name;
    }

    /** The numbers for a horizontal axis of this width: as many as fit. */
    List<Tick> ticksAcross(double width) {
        return ticks(width, TextWidth.PROSE::of, GAP);
    }

    /** The numbers for a vertical axis of this height: as many as fit. */
    List<Tick> ticksUp(double height) {
        return ticks(height, text -> LINE_HEIGHT, 0);
    }

    private List<Tick> ticks(double length, ToDoubleFunction<String> sizeOf, double gap) {
        List<Tick> ticks = new ArrayList<>();
        double free = Double.NEGATIVE_INFINITY;
        for (double value : scale.ticks()) {
            String text = (scale.atMost() && value == scale.low() ? "≤ " : "")
                    + UnitFormat.grouped(BigDecimal.valueOf(value).round(DIGITS));
            Tick tick = new Tick(scale.coordinate(value), text);
            double half = sizeOf.applyAsDouble(text) / 2;
            double middle = tick.position() * length;
            if (middle - half >= free) {
                ticks.add(tick);
                free = middle + half + gap;
            }
        }
        return ticks;
    }

    /**
     * Draws the axis below a plot, with a grid line at each number. The numbers also fit if the plot has its minimal
     * width.
     */
    void drawBelow(PanelDrawing drawing, double narrowest, double top, double bottom) {
        for (Tick tick : ticksAcross(narrowest)) {
            drawing.line("line", tick.position(), tick.position(), top, bottom);
            drawing.text(new Spot(tick.position(), 0, bottom + 16, "middle"), "", tick.text());
        }
        drawing.line("axis", 0, 1, bottom, bottom);
        List<String> lines = titleLines(narrowest);
        for (int line = 0; line < lines.size(); line++) {
            drawing.text(new Spot(0.5, 0, bottom + 33 + line * LINE_HEIGHT, "middle"), "quiet", lines.get(line));
        }
    }

    /** The title may reach into the space beside the plot. */
    private List<String> titleLines(double narrowest) {
        return name.isEmpty() ? List.of() : TextWidth.PROSE.lines(title(), narrowest + 2 * Panel.RIGHT);
    }

    /** The height that {@link #drawBelow} needs below the plot. */
    int heightBelow(double narrowest) {
        return name.isEmpty() ? 21 : 24 + titleLines(narrowest).size() * LINE_HEIGHT;
    }

    /** Describes the scale for the page's script, which computes values from positions. */
    String ends() {
        return scale.low() + " " + scale.high() + (scale.logarithmic() ? " log" : "");
    }
}
