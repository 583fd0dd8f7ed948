package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingInt;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.StatusMark;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The table of a finding or of a history. Its texts have no control characters.
 *
 * @param headings usually metrics with their units, the most important one first
 * @param subheadings the columns below each heading, such as faults; one empty text if each heading is one column
 * @param note how to read the table; may be empty
 */
public record AnswerTable(List<String> headings, List<String> subheadings, List<Row> rows, String note) {

    /** So many numbers fit side by side on a phone. */
    static final int MAX_COLUMNS = 7;

    /** A page folds a table with more entries than this. */
    private static final int MAX_OPEN_ENTRIES = 72;

    /** Fewer equal rows are easier to read as they are. */
    private static final int MIN_MERGED_ROWS = 4;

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
     * @param remark the count of the tests that were not valid, or the ratio of a step in a history; may be empty
     * @param mean the value as a number, for a bar, a shade or a CSV file; NaN if there is none
     * @param example the test to which a page links, if any
     */
    public record Entry(String value, StatusMark mark, String remark, double mean, Optional<CellRecord> example) {
        public Entry(String value, StatusMark mark, String remark, double mean) {
            this(value, mark, remark, mean, Optional.empty());
        }

        static Entry of(String value, StatusMark mark) {
            return new Entry(value, mark, "", Double.NaN);
        }

        /** From 0 to 100, and darker for worse values. The root keeps small costs apart. */
        public int shade(double largest, Metric metric) {
            double share = mean / largest;
            return mean > 0 ? (int) Math.round(100 * Math.sqrt(metric.lessIsBetter() ? share : 1 - share)) : 0;
        }

        /** The mean with all its digits, for a CSV file; may be empty. */
        public String number() {
            return Double.isNaN(mean)
                    ? ""
                    : BigDecimal.valueOf(mean).stripTrailingZeros().toPlainString();
        }

        /** {@code 17.2}, {@code ▲ 1,630}, {@code ✗ 2/3}, {@code ✓}. */
        public String text() {
            return mark == StatusMark.GOOD && !value.isEmpty() ? value : (mark.sign() + " " + value).strip();
        }
    }

    public boolean isLarge() {
        return rows.size() * subheadings.size() > MAX_OPEN_ENTRIES;
    }

    /** The same table for text, in which rows with one and the same entry are merged if they are two thirds of all. */
    public AnswerTable shortened() {
        Function<Row, List<String>> texts = row -> row.entries().stream()
                .map(it -> it.text() + it.remark())
                .distinct()
                .toList();
        List<Row> alike = CellGroup.by(rows.subList(1, rows.size()), texts).entrySet().stream()
                .filter(group -> group.getKey().size() == 1)
                .map(Map.Entry::getValue)
                .max(comparingInt(List::size))
                .orElse(List.of());
        if (alike.size() < MIN_MERGED_ROWS
                || 3 * alike.size() < 2 * rows.size()
                || alike.stream().anyMatch(row -> row.mark() != StatusMark.GOOD)) {
            return this;
        }
        Row merged = new Row(
                "the other " + alike.size(), StatusMark.GOOD, alike.get(0).entries());
        return new AnswerTable(
                headings,
                subheadings,
                Stream.concat(rows.stream().filter(row -> !alike.contains(row)), Stream.of(merged))
                        .toList(),
                note);
    }

    /** The name of each column of a table with one heading. */
    public List<String> columns() {
        return subheadings.stream()
                .map(below -> below.isEmpty() ? headings.get(0) : below)
                .toList();
    }

    /** The indexes of those columns, divided evenly into as many tables as a phone needs. */
    public List<List<Integer>> parts() {
        int count = subheadings.size();
        int parts = (count + MAX_COLUMNS - 1) / MAX_COLUMNS;
        return List.copyOf(CellGroup.by(IntStream.range(0, count).boxed().toList(), column -> column * parts / count)
                .values());
    }

    /** The largest mean, to which bars and shades are scaled. */
    public double largest() {
        return rows.stream()
                .flatMap(row -> row.entries().stream().limit(subheadings.size()))
                .mapToDouble(Entry::mean)
                .filter(Double::isFinite)
                .max()
                .orElse(0);
    }
}
