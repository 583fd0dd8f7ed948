package dev.glomers.checkers.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds positions for texts among the marks of a plot. No text covers another text or a mark, whatever the width of the
 * page.
 */
final class LabelPlacement {
    private static final double ASCENT = 11;
    private static final double HEIGHT = 14;

    private final List<Plot> plots;
    private final List<Placed> placed = new ArrayList<>();

    /** @param narrowest the width of the plot on a phone */
    LabelPlacement(double narrowest, double top, double bottom) {
        // On a phone, on the narrowest page that counts as roomy, and on a wide screen. Texts that don't overlap at two
        // widths don't overlap at any width in between.
        this.plots = Stream.of(narrowest, 640.0, 1100.0)
                .map(width -> new Plot(width, top, bottom, new ArrayList<>()))
                .toList();
    }

    /**
     * A position for a text: a share of the width from 0 to 1, pixels to the right of it, the baseline, and SVG's
     * {@code text-anchor}.
     */
    record Spot(double share, double offset, double y, String anchor) {}

    private record Placed(String text, Spot spot, boolean isRoomy) {}

    /** A rectangle in pixels. */
    record Box(double left, double top, double width, double height) {
        boolean covers(Box other) {
            return left < other.left + other.width
                    && other.left < left + width
                    && top < other.top + other.height
                    && other.top < top + height;
        }

        boolean isInside(Box other) {
            return left >= other.left
                    && left + width <= other.left + other.width
                    && top >= other.top
                    && top + height <= other.top + other.height;
        }
    }

    private record Plot(double width, double top, double bottom, List<Box> taken) {
        private Box box(String text, Spot spot) {
            double textWidth = TextWidth.PROSE.of(text);
            double at = spot.share * width + spot.offset;
            double left = switch (spot.anchor) {
                case "start" -> at;
                case "middle" -> at - textWidth / 2;
                default -> at - textWidth;
            };
            return new Box(left, spot.y - ASCENT, textWidth, HEIGHT);
        }

        private boolean hasRoom(String text, Spot spot) {
            Box box = box(text, spot);
            return box.isInside(new Box(0, top, width + Panel.RIGHT, bottom - top))
                    && taken.stream().noneMatch(box::covers);
        }
    }

    /** Prevents texts from covering a mark. */
    void keepFree(double share, double y) {
        plots.forEach(plot -> plot.taken.add(new Box(share * plot.width - 7, y - 7, 14, 14)));
    }

    /** Prevents texts from covering a text that is already drawn. */
    void keepFree(String text, Spot spot) {
        plots.forEach(plot -> plot.taken.add(plot.box(text, spot)));
    }

    /**
     * Puts the text at the first spot that is free, also on phones if that is asked. Returns whether there was one.
     */
    boolean put(String text, List<Spot> spots, boolean onPhones) {
        List<Plot> needed = onPhones ? plots : plots.subList(1, plots.size());
        for (Spot spot : spots) {
            if (needed.stream().allMatch(plot -> plot.hasRoom(text, spot))) {
                needed.forEach(plot -> plot.taken.add(plot.box(text, spot)));
                placed.add(new Placed(text, spot, !onPhones));
                return true;
            }
        }
        return false;
    }

    void drawTo(PanelDrawing drawing, String style) {
        for (Placed each : placed) {
            drawing.text(each.spot, each.isRoomy ? style + PanelDrawing.ROOMY : style, each.text);
        }
    }
}
