package dev.glomers.checkers.drawing;

import java.util.List;
import java.util.Set;

/** One plot of a chart. Its drawing adapts to any width. */
public interface Panel {
    /** The space to the right of every plot, for the last number of its axis. */
    int RIGHT = 20;
    /** The width of a panel on a phone, in pixels. This is the minimal width. */
    int PHONE = 358;

    /** The heading. It may be empty. */
    String title();

    /** The series in this panel, as indices in the legend. */
    Set<Integer> series();

    /** The space to the left of the plot, in pixels. */
    int left();

    /** The width of the plot on a phone, without the space around it. */
    default int narrowest() {
        return PHONE - left() - RIGHT;
    }

    /** The height in pixels, with all texts. */
    int height();

    /** @param styles the styles in the legend */
    void draw(PanelDrawing drawing, List<MarkStyle> styles);

    PanelData data();

    /** Additional attributes for the panel's element in a page. */
    default Markup attributes() {
        return new Markup();
    }
}
