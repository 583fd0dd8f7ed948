package dev.glomers.runner.report.answer;

import dev.glomers.runner.report.format.StatusMark;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The table of an {@link Answer}. Its texts have no control characters.
 *
 * @param headings usually metrics with their units, the most important one first
 * @param subheadings the columns below each heading, such as faults; one empty text if each heading is one column
 * @param note how to read the table; may be empty
 */
public record AnswerTable(List<String> headings, List<String> subheadings, List<Row> rows, String note) {

    /** So many numbers fit side by side on a phone. */
    private static final int MAX_COLUMNS = 6;

    /** The note for reports, which set the best figures in bold. */
    public String noteWithBold() {
        boolean hasBest = rows.stream().flatMap(row -> row.entries().stream()).anyMatch(Entry::isBest);
        return hasBest ? note + " A figure in bold is clearly the best." : note;
    }

    /**
     * @param entries one for each subheading of the first heading, then of the second, and so on
     */
    public record Row(String name, StatusMark mark, List<Entry> entries) {

        /** The name, after its sign if something went wrong. */
        public String text() {
            return Entry.of(name, mark).text();
        }
    }

    /**
     * @param value a mean; empty if the mark says it all
     * @param ratio to the first design or value; with a question mark if it may be chance, and empty if it is too small to matter.
     *     After a failure, it counts the tests that were not valid
     * @param isBest whether the design is clearly better than all others that are within the limits
     * @param mean the value as a number, for a bar; 0 if there is none
     */
    public record Entry(String value, StatusMark mark, String ratio, boolean isBest, double mean) {

        static Entry of(String value, StatusMark mark) {
            return new Entry(value, mark, "", false, 0);
        }

        boolean mayBeChance() {
            return ratio.endsWith("?");
        }

        /** {@code 17.2}, {@code ▲ 1,630}, {@code ✗ 2/3}, {@code ✓}. */
        public String text() {
            return mark == StatusMark.GOOD && !value.isEmpty() ? value : (mark.sign() + " " + value).strip();
        }
    }

    public boolean hasSubheadings() {
        return subheadings.size() > 1;
    }

    /** The name of each column, for a table with one line of headings. */
    public List<String> columns() {
        return headings.stream()
                .flatMap(heading ->
                        subheadings.stream().map(below -> below.isEmpty() ? heading : heading + ", " + below))
                .toList();
    }

    /** The table itself, or narrower ones that each have some of its headings. */
    public List<AnswerTable> parts() {
        int headingsPerPart = hasSubheadings() ? Math.max(1, MAX_COLUMNS / subheadings.size()) : headings.size();
        return IntStream.iterate(0, from -> from < headings.size(), from -> from + headingsPerPart)
                .mapToObj(from -> part(from, Math.min(headings.size(), from + headingsPerPart)))
                .toList();
    }

    private AnswerTable part(int from, int to) {
        int width = subheadings.size();
        List<Row> shorter = rows.stream()
                .map(row -> new Row(row.name(), row.mark(), row.entries().subList(from * width, to * width)))
                .toList();
        return new AnswerTable(headings.subList(from, to), subheadings, shorter, note);
    }
}
