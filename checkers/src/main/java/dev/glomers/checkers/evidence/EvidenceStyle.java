package dev.glomers.checkers.evidence;

import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.text.WordTable;
import java.util.List;

/** The style of all drawings of errors, for light and dark screens and for paper. */
final class EvidenceStyle {
    /** The height of a line of text, in pixels. */
    static final int LINE = 18;

    private static final int MARGIN = 14;
    /** Line styles, signs or words always repeat the information of the colours. */
    static final String CSS = WordTable.text(EvidenceStyle.class, "evidence.css");

    private EvidenceStyle() {}

    /** Writes the title, and below it what is wrong. */
    static void head(Markup svg, String title, List<String> words) {
        svg.text("h", MARGIN, 26, title);
        for (int i = 0; i < words.size(); i++) {
            svg.text("s", MARGIN, 46 + i * LINE, words.get(i));
        }
    }
}
