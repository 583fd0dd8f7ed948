package dev.glomers.checkers.drawing;

import dev.glomers.checkers.text.Secrets;

/** Builds SVG or HTML text. Values are escaped, so that only templates can contain markup. */
public final class Markup {
    private static final char REPLACEMENT = '\uFFFD';

    private final StringBuilder out = new StringBuilder();

    /** Creates a part of a larger text; see {@link #add}. */
    static Markup of(String template, Object... values) {
        return new Markup().add(template, values);
    }

    /** Creates nothing if the value is empty, since most optional attributes are left out then. */
    static Markup unlessEmpty(String template, String value) {
        return value.isEmpty() ? new Markup() : of(template, value);
    }

    /** Begins an HTML page, up to its body. */
    public Markup page(String title, String css) {
        return raw("<!DOCTYPE html>\n<html lang='en'><head><meta charset='utf-8'>")
                .raw("<meta name='viewport' content='width=device-width,initial-scale=1'>\n")
                .add("<title>$</title>\n<style>\n", title)
                .raw(css + "</style></head><body>\n");
    }

    /** Appends markup without escaping it. */
    public Markup raw(String markup) {
        out.append(markup);
        return this;
    }

    /**
     * Appends a template with values for its dollar signs: doubles as by {@link #number}, Markup unchanged, and all
     * others escaped.
     */
    public Markup add(String template, Object... values) {
        int from = 0;
        for (Object value : values) {
            int index = template.indexOf('$', from);
            out.append(template, from, index);
            if (value instanceof Markup part) {
                out.append(part.out);
            } else {
                text(value instanceof Double number ? number(number) : value.toString());
            }
            from = index + 1;
        }
        out.append(template, from, template.length());
        return this;
    }

    /** Rounds to tenths, since no picture needs more than a tenth of a pixel. */
    static String number(double value) {
        long tenths = Math.round(value * 10);
        long fraction = Math.abs(tenths % 10);
        return (tenths < 0 ? "-" : "") + Math.abs(tenths / 10) + (fraction == 0 ? "" : "." + fraction);
    }

    /** Appends text, escaped for elements and quoted attributes of HTML and XML. Masks secrets. */
    public Markup text(String given) {
        String text = Secrets.mask(given);
        // Without a stream, since pictures have millions of characters.
        int c;
        for (int i = 0; i < text.length(); i += Character.charCount(c)) {
            c = text.codePointAt(i);
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                default -> out.appendCodePoint(c >= ' ' && c <= '~' || isValid(c) ? c : REPLACEMENT);
            }
        }
        return this;
    }

    /** @param style the CSS classes; may be empty */
    public Markup text(String style, double x, double y, Object text) {
        Markup classes = Markup.unlessEmpty(" class=\"$\"", style);
        return add("<text$ x=\"$\" y=\"$\">$</text>\n", classes, x, y, text);
    }

    public Markup box(String style, double x, double y, double width, double height) {
        return add("<rect class=\"$\" x=\"$\" y=\"$\" width=\"$\" height=\"$\"/>\n", style, x, y, width, height);
    }

    /**
     * Creates an SVG file. Its title describes it for people who can't see it. The css must fill {@code .paper}, the
     * background.
     */
    public String file(String title, double width, double height, String css) {
        return new Markup()
                .raw("<svg class=\"drawn\" xmlns=\"http://www.w3.org/2000/svg\"")
                .add(" viewBox=\"0 0 $ $\" width=\"$\" height=\"$\" role=\"img\">\n", width, height, width, height)
                .add("<title>$</title>\n<style>\n$</style>\n", title, new Markup().raw(css))
                .add("<rect class=\"paper\" width=\"$\" height=\"$\"/>\n$</svg>\n", width, height, this)
                .toString();
    }

    /**
     * Whether XML and UTF-8 can represent this. They can't represent control characters and half of a surrogate pair.
     */
    private static boolean isValid(int c) {
        boolean isControl = Character.isISOControl(c) && c != '\n' && c != '\t';
        return !isControl && Character.getType(c) != Character.SURROGATE && c != 0xFFFE && c != 0xFFFF;
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
