package dev.glomers.checkers.drawing;

import java.util.List;

/** The colour and shape of a mark. An empty colour is that of the text. Results that are not valid are not filled. */
public record MarkStyle(String colour, Shape shape, boolean filled) {
    /**
     * Okabe and Ito's colours, visible on white and on black, which people with any colour blindness can tell apart.
     * Shapes, dashes or words always repeat the information. colours.css makes the blue lighter on black.
     */
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#8a63d2", "#7f7f7f");

    /** Dark enough for text. */
    private static final List<String> FAULTS =
            List.of("#8a6d00", "#6f42c1", "#00798c", "#b5446e", "#4d6b2f", "#7a4b2a", "#57606a");
    /** Indices of colours for shaded areas. The colours that differ most from the marks on top come first. */
    private static final List<Integer> SHADES = List.of(4, 3, 5, 6, 1, 2, 7);

    /** Indices of colours for designs and settings. Red comes last, since it stands for failures among their tests. */
    private static final List<Integer> ALTERNATIVES = List.of(0, 4, 2, 6, 5, 3, 7, 1);

    /** How many alternatives have colours of their own. */
    public static final int MAX_ALTERNATIVES = ALTERNATIVES.size();

    /** Triangles are left for tests that miss an expectation. */
    private static final List<Shape> SHAPES_OF_ALTERNATIVES = List.of(Shape.CIRCLE, Shape.SQUARE, Shape.DIAMOND);

    private static final String TRANSLUCENT = " fill-opacity=\".55\" stroke-width=\".6\"";
    private static final String RED_OUTLINE = " stroke=\"#e5323e\" stroke-width=\"1.8\"";

    private static final List<String> DASHES = List.of("", "6 4", "2 3", "8 3 2 3");
    private static final List<Shape> SHAPES = List.of(Shape.CIRCLE, Shape.SQUARE, Shape.TRIANGLE, Shape.DIAMOND);

    /** The mark for a limit: a stroke across its row. */
    public static final MarkStyle LIMIT = new MarkStyle("#d55e00", Shape.STROKE, true);

    public static final MarkStyle MEDIAN = new MarkStyle("", Shape.STROKE, true);

    public enum Shape {
        CIRCLE("m-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0z"),
        SQUARE("m-4.5 -4.5h9v9h-9z"),
        TRIANGLE("m0 -6l6 10.5h-12z"),
        DIAMOND("m0 -6.2l6.2 6.2l-6.2 6.2l-6.2 -6.2z"),
        STROKE("m-1.5 -8h3v16h-3z"),
        /** The background of a part of the chart. */
        SHADE("m-7 -6h14v12h-14z"),
        SMALL_CIRCLE("m-2.8 0a2.8 2.8 0 1 0 5.6 0a2.8 2.8 0 1 0 -5.6 0z", TRANSLUCENT),
        SMALL_SQUARE("m-2.5 -2.5h5v5h-5z", TRANSLUCENT),
        SMALL_DIAMOND("m0 -3.5l3.5 3.5l-3.5 3.5l-3.5 -3.5z", TRANSLUCENT),
        RED_CROSS("m-3.5 -3.5l7 7m0 -7l-7 7", RED_OUTLINE),
        RED_TRIANGLE("m0 -4.5l4.5 8h-9z", RED_OUTLINE),
        DASHED_LINE("m-6 0h5m2 0h5");

        private final String path;
        private final String attributes;

        Shape(String path) {
            this(path, "");
        }

        Shape(String path, String attributes) {
            this.path = path;
            this.attributes = attributes;
        }

        public String id() {
            return "m" + ordinal();
        }

        /** Defines all shapes, so that marks can refer to them by their ids. */
        static Markup definitions() {
            Markup text = new Markup().raw("<defs>");
            for (Shape shape : values()) {
                text.add("<path id=\"$\" d=\"M0 0$\"", shape.id(), shape.path).raw(shape.attributes + "/>");
            }
            return text.raw("</defs>");
        }
    }

    /** The colour of a fault by its position among the faults of the test. */
    public static String colourOfFault(int index) {
        return FAULTS.get(index % FAULTS.size());
    }

    public static MarkStyle shade(int index) {
        return new MarkStyle(COLOURS.get(SHADES.get(index % SHADES.size())), Shape.SHADE, true);
    }

    /**
     * The style of a series. The first four series differ in colour and shape, and later ones in at least one of these.
     */
    public static MarkStyle ofSeries(int index, boolean filled) {
        int colours = COLOURS.size();
        Shape shape = SHAPES.get((index + index / colours) % SHAPES.size());
        return new MarkStyle(COLOURS.get(index % colours), shape, filled);
    }

    /** The style of a design, or of a value of a parameter, in all charts and tables of a run. */
    public static MarkStyle ofAlternative(int index) {
        Shape shape = SHAPES_OF_ALTERNATIVES.get(index % SHAPES_OF_ALTERNATIVES.size());
        return new MarkStyle(COLOURS.get(ALTERNATIVES.get(index % MAX_ALTERNATIVES)), shape, true);
    }

    /** The same style for one of many marks that may overlap. */
    public MarkStyle small() {
        Shape small = switch (shape) {
            case SQUARE -> Shape.SMALL_SQUARE;
            case DIAMOND -> Shape.SMALL_DIAMOND;
            default -> Shape.SMALL_CIRCLE;
        };
        return new MarkStyle(colour, small, filled);
    }

    /** The value of {@code stroke-dasharray} for the series' line; empty for a solid line. */
    static String dashesOf(int index) {
        return DASHES.get(index / COLOURS.size() % DASHES.size());
    }

    /** The attributes for the colour of a mark. */
    Markup paint() {
        return colour.isEmpty()
                ? Markup.of(" class=\"$\"", filled ? "ink" : "star")
                : Markup.of(" fill=\"$\" stroke=\"$\"", colour, colour);
    }

    Markup key(double x, double y) {
        String style = shape == Shape.SHADE ? " class=\"shade\"" : filled ? "" : " class=\"hollow\"";
        return Markup.of("<g$><use", paint()).raw(style).add(" href=\"#$\" x=\"$\" y=\"$\"/></g>", shape.id(), x, y);
    }
}
