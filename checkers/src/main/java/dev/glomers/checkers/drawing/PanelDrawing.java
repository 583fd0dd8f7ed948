package dev.glomers.checkers.drawing;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The SVG elements of a panel. Horizontal positions are fractions of the panel's width. So a page can resize the panel
 * without a script, and text keeps its size.
 */
public final class PanelDrawing {
    /** The end of the class of a text that phones have no room for. */
    static final String ROOMY = " roomy";

    private final boolean live;

    private final boolean isRoomy;
    private final Markup svg = new Markup();

    /** A live drawing is for a page with the charts' script. A roomy one can be wider than a phone. */
    PanelDrawing(boolean live, boolean isRoomy) {
        this.live = live;
        this.isRoomy = isRoomy;
    }

    /** Appends a line; see {@link Markup#add}. */
    void add(String template, Object... values) {
        svg.add(template, values).raw("\n");
    }

    /** Draws a text whose middle is at a fraction of the panel's width. */
    public void centredText(String style, double share, double y, String text) {
        text(new LabelPlacement.Spot(share, 0, y, "middle"), style, text);
    }

    /** Draws a text that begins at the left edge of the plot. */
    public void textFromLeft(String style, double y, String text) {
        text(new LabelPlacement.Spot(0, 0, y, "start"), style, text);
    }

    /** Draws a text in the margin to the left of the plot, with its middle at this height. */
    public void label(String style, double y, String text) {
        text(new LabelPlacement.Spot(0, -8, y + 4, "end"), style, text);
    }

    void text(LabelPlacement.Spot at, String style, String text) {
        if (isRoomy || !style.endsWith(ROOMY)) {
            svg.add("<text$ x=\"$\"", Markup.unlessEmpty(" class=\"$\"", style), percent(at.share()));
            svg.raw(at.offset() == 0 ? "" : " dx=\"" + Markup.number(at.offset()) + "\"")
                    .add(" y=\"$\"", at.y());
            svg.raw(at.anchor().equals("start") ? "" : " text-anchor=\"" + at.anchor() + "\"");
            add(">$</text>", text);
        }
    }

    /** Draws a line between fractions of the panel's width, and heights in pixels. */
    public void line(String style, double from, double to, double top, double bottom) {
        svg.add("<line class=\"$\" x1=\"$\" x2=\"$\"", style, percent(from), percent(to));
        add(" y1=\"$\" y2=\"$\"/>", top, bottom);
    }

    /**
     * Begins a group for a series, in its colour. The words are the tooltip of marks without a text of their own, and
     * may be empty.
     */
    public void begin(int series, MarkStyle style, String words) {
        svg.raw("<g").raw(live ? " data-s=\"" + series + "\"" : "");
        svg.add("$", Markup.unlessEmpty(" data-words=\"$\"", live ? words : ""));
        add("$>", style.paint());
    }

    public void end() {
        add("</g>");
    }

    /** @param words the text of a tooltip; if empty, a page shows the data of the cell */
    public void mark(MarkStyle style, double share, double y, boolean filled, String words, CellReference reference) {
        Markup mark = new Markup().raw(filled ? "<use" : "<use class=\"hollow\"");
        mark.add(" href=\"#$\" x=\"$\" y=\"$\"", style.shape().id(), percent(share), y);
        Markup end = endWithTooltip("use", words);
        if (live && !reference.equals(CellReference.NONE)) {
            // The arrow keys go from mark to mark, so that the tab key can pass a chart in one step.
            add("<a href=\"$\" tabindex=\"-1\">$ data-c=\"$\"$</a>", reference.href(), mark, reference.index(), end);
        } else {
            add("$$", mark, end);
        }
    }

    /** Closes an element. It contains only the tooltip, or nothing. */
    static Markup endWithTooltip(String element, String words) {
        return words.isEmpty()
                ? Markup.of("/>")
                : Markup.of("><title>$</title></", words).raw(element + ">");
    }

    /**
     * Adds paths that stretch with the panel. The unit of x is a thousandth of the panel's width, and that of y is a
     * pixel.
     */
    void stretched(int height, Markup paths) {
        svg.add("<svg viewBox=\"0 0 1000 $\" width=\"100%\" height=\"$\"", height, height);
        add(" preserveAspectRatio=\"none\">$</svg>", paths);
    }

    /** Adds a line that stretches with the panel. Each corner is a fraction of the width, and a y in pixels. */
    void path(int height, String attributes, List<double[]> corners) {
        String d = corners.stream()
                .map(corner -> Markup.number(1000 * corner[0]) + " " + Markup.number(corner[1]))
                .collect(Collectors.joining("L", "M", ""));
        Markup path = new Markup().raw("<path " + attributes);
        stretched(height, path.add(" d=\"$\"/>", d));
    }

    /** Formats a fraction of the width: {@code 37.2%}. A tenth of a percent is about a pixel on the widest screens. */
    static String percent(double share) {
        return share == 0 ? "0" : Markup.number(100 * share) + "%";
    }

    Markup markup() {
        return svg;
    }
}
