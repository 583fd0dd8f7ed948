package dev.glomers.runner.report.serve;

import dev.glomers.bench.support.CutLines;
import dev.glomers.checkers.text.UnitFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The data of {@code lines.jte}, which shows a part of a text file, or only the lines with a text. */
public record LinesPage(PageFrame frame, String find, Pager<Line> pager) {
    private static final int SIZE = 1_000;
    /** How many lines to show before a match. */
    private static final int BEFORE = 10;

    /** @param number from 1 */
    public record Line(long number, String text) {
        /** A link to this line among all lines. */
        public String link() {
            return "?" + Pager.FROM + "=" + Math.max(1, number - BEFORE) + "#L" + number;
        }
    }

    static LinesPage of(Path file, PageFrame frame, Request request) throws IOException {
        String find = request.parameter("find");
        String needle = find.toLowerCase(Locale.ROOT);
        Pager<Line> pager = new Pager<>(request.number(Pager.FROM), find, SIZE);
        try (CutLines lines = TextLines.lines(file)) {
            while (lines.next()) {
                if (needle.isEmpty() || lines.text().toLowerCase(Locale.ROOT).contains(needle)) {
                    pager.add(lines.number(), () -> new Line(lines.number(), TextLines.shown(lines)));
                }
            }
        }
        return new LinesPage(frame, find, pager);
    }

    public String words() {
        List<Line> lines = pager.items();
        String all = UnitFormat.count(pager.count());
        if (!find.isEmpty()) {
            return all + (pager.count() == 1 ? " line has this" : " lines have this");
        }
        return lines.isEmpty()
                ? "of " + all + " lines, none is here"
                : "lines " + UnitFormat.count(lines.get(0).number()) + " to "
                        + UnitFormat.count(lines.get(lines.size() - 1).number()) + " of " + all;
    }
}
