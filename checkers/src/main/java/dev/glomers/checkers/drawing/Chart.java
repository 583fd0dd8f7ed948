package dev.glomers.checkers.drawing;

import dev.glomers.checkers.text.WordTable;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Several panels with one legend. A chart is either a part of a page, which determines the width, or a file.
 *
 * @param title describes the chart for people who can't see it
 * @param legend explains the marks; each entry is a series
 * @param axis the name of the horizontal axis if all panels share it; otherwise empty
 * @param figures the names of the metrics that a page shows for the cell under the pointer
 */
public record Chart(String title, List<Entry> legend, String axis, List<Panel> panels, List<String> figures) {
    /** The width of a file, which is the usual width of a README on websites. */
    static final int WIDTH = 760;

    private static final int MARGIN = 12;
    private static final int GAP = 28;
    private static final int HEAD = 24;
    private static final int MAX_SIDE_BY_SIDE = 3;
    private static final int LEGEND_TOP = 22;
    private static final int LINE = 20;
    /** The distance from a mark in the legend to its text. */
    private static final int KEY = 16;

    public record Entry(MarkStyle look, String name) {}

    /** A chart whose marks have their own tooltips. */
    public static Chart of(String title, List<Entry> legend, List<? extends Panel> panels) {
        return new Chart(title, legend, "", List.copyOf(panels), List.of());
    }

    /** The series for the legend. Empty if there is only one, since that needs no legend. */
    private Set<Integer> keys() {
        Set<Integer> keys = new TreeSet<>();
        panels.forEach(panel -> keys.addAll(panel.series()));
        keys.removeIf(series -> series < 0);
        return keys.size() > 1 ? keys : Set.of();
    }

    /** Defines the shapes of marks. Each page with charts must contain this once. */
    public static String shapes() {
        return "<svg style=\"display:none\">" + MarkStyle.Shape.definitions() + "</svg>";
    }

    /**
     * Pages must define --ink, --quiet, --line and --paper. Dark ones also define --blue, since the usual blue is hard
     * to see there.
     */
    public static String style() {
        return WordTable.text(Chart.class, "chart.css");
    }

    public String file() {
        return file("");
    }

    /** Creates an SVG file with two panels in each row. The note is a line below them, and may be empty. */
    public String file(String note) {

        Markup file = new Markup().add("$\n", MarkStyle.Shape.definitions());
        double top = MARGIN + drawLegend(file);
        int columns = Math.min(2, panels.size());
        double width = (WIDTH - 2.0 * MARGIN - (columns - 1) * GAP) / Math.max(1, columns);
        double[] heights = new double[2];
        for (Panel panel : panels) {
            int column = columns < 2 || heights[0] <= heights[1] ? 0 : 1;
            double left = MARGIN + column * (width + GAP);
            if (!panel.title().isEmpty()) {
                for (String line : TextWidth.PROSE.lines(panel.title(), width)) {
                    file.text("head", left, top + heights[column] + 12, line);
                    heights[column] += TextWidth.LINE_HEIGHT;
                }
                heights[column] += HEAD - TextWidth.LINE_HEIGHT;
            }
            PanelDrawing drawing = new PanelDrawing(false, columns == 1);
            panel.draw(drawing, legend.stream().map(Entry::look).toList());
            file.add("<svg x=\"$\" y=\"$\"", left + panel.left(), top + heights[column])
                    .add(" width=\"$\" height=\"$\">\n", width - panel.left() - Panel.RIGHT, panel.height())
                    .add("$</svg>\n", drawing.markup());
            heights[column] += panel.height() + MARGIN;
        }
        int height = (int) (top + Math.max(heights[0], heights[1]));
        if (!note.isEmpty()) {
            file.text("quiet", MARGIN, height + 2, TextWidth.PROSE.cutInside(note, WIDTH - 2.0 * MARGIN));
            height += LINE;
        }
        return file.file(title, WIDTH, height, WordTable.text(Chart.class, "colours.css") + style());
    }

    /** @return the height of the legend */
    private double drawLegend(Markup file) {
        double x = MARGIN;
        double y = LEGEND_TOP;
        for (int series : keys()) {
            Entry entry = legend.get(series);
            String text = TextWidth.PROSE.cutInside(entry.name(), WIDTH - 2.0 * MARGIN - KEY);
            double width = KEY + TextWidth.PROSE.of(text);
            if (x > MARGIN && x + width > WIDTH - MARGIN) {
                x = MARGIN;
                y += LINE;
            }
            file.add("$\n", entry.look().key(x + 5, y - 4)).text("", x + KEY, y, text);
            x += width + 18;
        }
        double height = keys().isEmpty() ? 0 : y + 2;
        if (axis.isEmpty()) {
            return height;
        }
        file.text("quiet", MARGIN, keys().isEmpty() ? LEGEND_TOP : y + LINE, "across: " + axis);
        return height + LINE;
    }

    /** Creates a part of a page. The page must contain {@link #shapes}, {@link #style} and the charts' script. */
    public String html() {
        return panels.isEmpty() ? "" : legendHtml() + panelsHtml();
    }

    private String legendHtml() {
        Markup html = new Markup();
        if (!keys().isEmpty() || !axis.isEmpty()) {
            html.raw("<p class=\"keys\">");
            for (int series : keys()) {
                Entry entry = legend.get(series);
                html.add("<span data-s=\"$\"><svg class=\"drawn\">", series)
                        .add("$</svg>$</span> ", entry.look().key(7, 8), entry.name());
            }
            html.add("$</p>\n", Markup.unlessEmpty("<i>across: $</i>", axis));
        }
        return html.toString();
    }

    private String panelsHtml() {
        Markup html = new Markup();
        // If panels have similar heights, they leave no gaps side by side.
        IntSummaryStatistics heights = panels.stream().mapToInt(Panel::height).summaryStatistics();
        String layout = heights.getMax() <= 1.5 * heights.getMin() ? "rows" : "columns";
        int columns = Math.min(MAX_SIDE_BY_SIDE, panels.size());
        html.add("<div class=\"panels $-$\" role=\"group\"", layout, columns)
                .add(" aria-label=\"$\" data-figures=\"$\">\n", title, String.join(" ", figures));
        panels.forEach(panel -> add(panel, html));
        return html.raw("</div>\n").toString();
    }

    private void add(Panel panel, Markup html) {
        PanelDrawing drawing = new PanelDrawing(true, true);
        panel.draw(drawing, legend.stream().map(Entry::look).toList());
        Markup heading = Markup.unlessEmpty("<h3>$</h3>", panel.title());
        html.add("<div class=\"panel\">$", heading);
        html.add("<svg class=\"drawn plot\" role=\"img\"");
        html.add(" aria-label=\"$\"", panel.title().isEmpty() ? title : panel.title());
        html.add(" height=\"$\" style=\"--left:$px\"$>\n", panel.height(), panel.left(), panel.attributes());
        html.add("$</svg>$</div>\n", drawing.markup(), panel.data().html(legend));
    }
}
