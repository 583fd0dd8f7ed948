package dev.glomers.bench.picture;

import dev.glomers.checkers.text.WordTable;
import java.util.List;
import java.util.stream.Collectors;

/** The script of spacetime.html. A server of reports needs it for a content security policy that allows only this one. */
public final class SpacetimeScript {
    /** In this order, each finds what it needs as it loads. */
    private static final List<String> PARTS =
            List.of("data", "layout", "canvas", "arrows", "panel", "navigation", "input", "address");

    private static final String AFTER_DATA = "</script>\n<script>";

    private SpacetimeScript() {}

    public static String text() {
        return PARTS.stream()
                .map(part -> "\n" + WordTable.text(SpacetimeScript.class, "spacetime/" + part + ".js"))
                .collect(Collectors.joining());
    }

    /** All that follows the data of a page. */
    static String endOfPage() {
        return AFTER_DATA + text() + "</script></body></html>\n";
    }

    /** A page of any release with this script in place of its own, which that policy would block. */
    public static String renewIn(String page) {
        int end = page.indexOf(AFTER_DATA);
        return end < 0 ? page : page.substring(0, end) + endOfPage();
    }
}
