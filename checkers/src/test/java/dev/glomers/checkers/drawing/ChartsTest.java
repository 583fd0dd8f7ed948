package dev.glomers.checkers.drawing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.drawing.LabelPlacement.Box;
import dev.glomers.checkers.drawing.PointPanel.Line;
import dev.glomers.checkers.drawing.PointPanel.Point;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

final class ChartsTest {
    private static final String HOSTILE = "</text><script>alert('x')</script> & \"q\" \u001b[31m \ud83e 🦀 𝕏";

    /** Widths of a panel in pixels, from the widest screen to a phone. */
    private static final int[] WIDTHS = {1152, 900, 701, 560, 420, Panel.PHONE};

    private static final int ROOMY = 700;

    private static Element parsed(String text) throws Exception {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        return factory.newDocumentBuilder()
                .parse(new InputSource(new StringReader(text)))
                .getDocumentElement();
    }

    private static double number(Element element, String attribute) {
        String value = element.getAttribute(attribute);
        return value.isEmpty() ? 0 : Double.parseDouble(value);
    }

    /** The horizontal position in an element of this width. */
    private static double across(Element element, double width) {
        String x = element.getAttribute("x");
        double at = x.endsWith("%")
                ? width * Double.parseDouble(x.replace("%", "")) / 100
                : x.isEmpty() ? 0 : Double.parseDouble(x);
        return at + number(element, "dx");
    }

    /** Collects the boxes of all visible texts. */
    private static void collect(Element within, double left, double top, double width, boolean roomy, List<Box> boxes) {
        NodeList children = within.getChildNodes();
        for (int index = 0; index < children.getLength(); index++) {
            Node child = children.item(index);
            if (!(child instanceof Element element)) {
                continue;
            }
            String style = element.getAttribute("class");
            boolean isHidden = style.endsWith("roomy") && !roomy;
            if (element.getTagName().equals("text") && !isHidden) {
                double wide = TextWidth.PROSE.of(element.getTextContent());
                double x = left + across(element, width);
                double begin = switch (element.getAttribute("text-anchor")) {
                    case "end" -> x - wide;
                    case "middle" -> x - wide / 2;
                    default -> x;
                };
                boxes.add(new Box(begin, top + number(element, "y") - 10, wide, 12));
            } else if (element.getTagName().equals("svg")
                    && element.getAttribute("preserveAspectRatio").isEmpty()) {
                double inner = number(element, "width");
                collect(element, left + across(element, width), top + number(element, "y"), inner, roomy, boxes);
            }
        }
    }

    private static void assertApart(List<Box> texts, Box paper, String where) {
        for (int one = 0; one < texts.size(); one++) {
            Box text = texts.get(one);
            assertTrue(text.isInside(paper), () -> text + " leaves " + where);
            for (Box other : texts.subList(one + 1, texts.size())) {
                assertFalse(text.covers(other), () -> text + " covers " + other + " in " + where);
            }
        }
    }

    /** Checks the texts of the file, and those of a page at each width. */
    private static void assertReadable(Chart chart) throws Exception {
        Element file = parsed(chart.file());
        List<Box> inFile = new ArrayList<>();
        collect(file, 0, 0, Chart.WIDTH, chart.panels().size() == 1, inFile);
        assertApart(inFile, new Box(0, 0, Chart.WIDTH, number(file, "height")), "the file");
        Element page = parsed("<div>" + chart.html() + "</div>");
        assertEquals(0, page.getElementsByTagName("script").getLength(), "a script");
        NodeList drawn = page.getElementsByTagName("svg");
        int plots = 0;
        for (int index = 0; index < drawn.getLength(); index++) {
            Element plot = (Element) drawn.item(index);
            if (!plot.getAttribute("class").contains("plot")) {
                continue;
            }
            int left = Integer.parseInt(plot.getAttribute("style").replaceAll("\\D", ""));
            for (int width : WIDTHS) {
                List<Box> texts = new ArrayList<>();
                collect(plot, 0, 0, width - left - Panel.RIGHT, width > ROOMY, texts);
                // Half a letter beside the panel harms nobody.
                Box paper = new Box(-left - 4, 0, width + 8, number(plot, "height") + 4);
                assertApart(texts, paper, "a panel of " + width + " px");
            }
            plots++;
        }
        assertEquals(chart.panels().size(), plots, "panels");
    }

    private static Chart scatter(List<String> series, List<Point> points, List<Line> lines) {
        List<Layer> layers = new ArrayList<>();
        List<Chart.Entry> legend = new ArrayList<>();
        for (int index = 0; index < series.size(); index++) {
            layers.add(Layer.marks(index, "", List.of(points.get(index))));
            legend.add(new Chart.Entry(MarkStyle.ofSeries(index, true), series.get(index)));
        }
        PointPanel panel = new PointPanel(
                "",
                330,
                new Axis(
                        "latency in ms",
                        Scale.over(points.stream().map(Point::x).toList(), true)),
                new Axis("msgs-per-op", Scale.over(points.stream().map(Point::y).toList(), false)),
                layers,
                lines);
        return Chart.of("msgs-per-op against latency", legend, List.of(panel));
    }

    private static List<Point> points(int count, double apart) {
        return IntStream.range(0, count)
                .mapToObj(i -> Point.corner(100 + apart * i, 3 + apart * (i % 7)))
                .toList();
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "strategy-" + i).toList();
    }

    @Test
    void aLegendOfManySeriesTakesSeveralLines() throws Exception {
        assertReadable(scatter(names(40), points(40, 9), List.of()));
    }

    @Test
    void textsOfManyLimitsDoNotCoverEachOther() throws Exception {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            String limit = "case-%d: < %d ms".formatted(i, 100 + 5 * i);
            lines.add(new Line(true, 100 + 5 * i, limit));
            String record = "%d by somebody/with-a-long-name".formatted(i);
            lines.add(new Line(false, 3 + 0.1 * i, record));
        }
        assertReadable(scatter(names(4), points(4, 60), lines));
    }

    @Test
    void longLabelsStandAboveTheirRowsAndCoverNothing() throws Exception {
        List<RowPanel.Row> rows = IntStream.range(0, 60)
                .mapToObj(i -> new RowPanel.Row(
                        "a cell with a rather long name, latency 100, node-count 25, partition, seed " + i + " 漢字漢字",
                        new RowPanel.Span(i, 3 * i + 1, false),
                        List.of(new RowPanel.Mark(0, 2 * i, "", ""))))
                .toList();
        Axis axis = new Axis("latency in ms", Scale.over(List.of(0.0, 361.0), true));
        assertReadable(Chart.of(
                "rows", List.of(new Chart.Entry(MarkStyle.MEDIAN, "median")), List.of(RowPanel.of(axis, rows))));
    }

    @Test
    void publishedResultsHaveNamesThatCoverNothing() throws Exception {
        List<RowPanel.Row> rows = IntStream.range(0, 12)
                .mapToObj(i -> new RowPanel.Row(
                        "case-" + i + " stable-latency.max",
                        new RowPanel.Span(0, i, false),
                        List.of(
                                new RowPanel.Mark(0, i, i + " by somebody", ""),
                                new RowPanel.Mark(0, 6, "6 by somebody else", ""))))
                .toList();
        Axis axis = new Axis("share", Scale.over(List.of(12.0), false));
        Chart chart =
                Chart.of("rows", List.of(new Chart.Entry(MarkStyle.LIMIT, "limit")), List.of(RowPanel.of(axis, rows)));
        assertReadable(chart);
        assertTrue(chart.html().contains(">11 by somebody<"), "a name that has room");
    }

    @Test
    void textsOfPanelsSideBySideDoNotOverlap() throws Exception {
        List<PointPanel> panels = new ArrayList<>();
        for (double most : new double[] {1, 1e6, 0.001, 27_435, 8}) {
            List<Point> points = List.of(Point.corner(5, most / 3000), Point.corner(25, most));
            panels.add(new PointPanel(
                    "",
                    210,
                    new Axis("node-count", Scale.over(List.of(5.0, 25.0), false)),
                    new Axis("msgs-per-op", Scale.over(List.of(most / 3000, most), true)),
                    List.of(Layer.curve(0, points), Layer.marks(0, "", points)),
                    List.of(new Line(false, most, "< " + most), new Line(false, most * 0.99, "another limit"))));
        }
        assertReadable(Chart.of("growth", List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), "star")), panels));
    }

    @Test
    void foreignTextIsNeverMarkup() throws Exception {
        RowPanel.Row row = new RowPanel.Row(
                HOSTILE, new RowPanel.Span(0, 1, false), List.of(new RowPanel.Mark(0, 1, "", HOSTILE)));
        Axis axis = new Axis(HOSTILE, Scale.over(List.of(1.0), false));
        List<Chart.Entry> legend = List.of(new Chart.Entry(MarkStyle.LIMIT, HOSTILE));
        parsed("<div>"
                + Chart.of(HOSTILE, legend, List.of(RowPanel.of(axis, List.of(row))))
                        .html() + "</div>");
        parsed(Chart.of(HOSTILE, legend, List.of(RowPanel.of(axis, List.of(row))))
                .file());
        assertReadable(scatter(List.of(HOSTILE), points(1, 1), List.of(new Line(true, 100, HOSTILE))));
    }

    @Test
    void aMarkLinksToItsCellInAPageButNotInAFile() {
        Point point = new Point(120, 4, true, "", new CellReference("cells/a/cell.html", 7));
        Chart chart = scatter(names(1), List.of(point), List.of());
        assertTrue(chart.html().contains("<a href=\"cells/a/cell.html\""), chart::html);
        assertFalse(chart.file().contains("cell.html"), chart::file);
    }
}
