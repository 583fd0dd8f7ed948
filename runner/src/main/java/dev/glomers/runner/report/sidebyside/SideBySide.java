package dev.glomers.runner.report.sidebyside;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.WordWrap;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.support.DisplayWidth;
import dev.glomers.runner.support.TextTable;
import dev.glomers.runner.support.TextTable.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of alternatives, with each mean, its ratio to the first, and the interval and the judgement of that change.
 * {@code sideBySide.jte} shows it in a page.
 *
 * @param title what all entries have in common, such as their setting; may be empty
 */
public record SideBySide(String title, List<Heading> columns, List<Row> rows) {
    private static final int MAX_NAME_WIDTH = 40;

    /** The CSS colour and the link may be empty. */
    public record Heading(String name, String colour, String link) {
        public Heading(String name) {
            this(name, "", "");
        }
    }

    /** @param entries one for each column */
    public record Row(Heading heading, List<Entry> entries) {
        /** Compares the alternatives with the first of them that has the metric. */
        public static Row of(String name, List<Alternative> alternatives, Metric metric) {
            Optional<Alternative> reference = alternatives.stream()
                    .filter(it -> it.mean(metric).isPresent())
                    .findFirst();
            List<Entry> entries = new ArrayList<>();
            for (Alternative alternative : alternatives) {
                entries.add(reference
                        .filter(it -> !it.equals(alternative))
                        .flatMap(it -> alternative.changeFrom(it, metric))
                        .map(Entry::of)
                        .orElseGet(() -> Entry.of(alternative, metric)));
            }
            return new Row(new Heading(name), entries);
        }
    }

    /** The same table with its rows as columns, for more alternatives than fit side by side. */
    public SideBySide transposed() {
        List<Row> turned = IntStream.range(0, columns.size())
                .mapToObj(i -> new Row(
                        columns.get(i),
                        rows.stream().map(row -> row.entries().get(i)).toList()))
                .toList();
        return new SideBySide(title, rows.stream().map(Row::heading).toList(), turned);
    }

    /** How to read the table; empty if it compares nothing. */
    public String note() {
        Optional<MetricChange> leastRepeated = rows.stream()
                .flatMap(row -> row.entries().stream())
                .flatMap(entry -> entry.change().stream())
                .min(comparingInt(MetricChange::repeats));
        return leastRepeated.map(SideBySide::note).orElse("");
    }

    private static String note(MetricChange change) {
        String values = change.repeats() == 1 ? "Single tests" : "Means of the valid repeats";
        return change.repeats() < ChangeRule.FEWEST_REPEATS
                ? values + ", with ratios to the first. It takes " + ChangeRule.FEWEST_REPEATS
                        + " repeats to measure an interval."
                : values + ", with ratios to the first, and the "
                        + change.rule().intervalName() + " of each change.";
    }

    public String markdown() {
        List<String> lines = new ArrayList<>();
        lines.add(markdownLine(title, columns.stream().map(column -> Markdown.escape(column.name()))));
        lines.add(markdownLine("---", columns.stream().map(column -> "---")));
        rows.forEach(row -> lines.add(
                markdownLine(row.heading().name(), row.entries().stream().map(SideBySide::markdown))));
        return String.join("\n", lines);
    }

    private static String markdown(Entry entry) {
        return "**" + Markdown.escape(entry.value()) + "**"
                + (entry.comparison().isEmpty() ? "" : " · " + Markdown.escape(entry.comparison()))
                + (entry.interval().isEmpty() ? "" : " (" + entry.interval() + ")");
    }

    private static String markdownLine(String name, Stream<String> cells) {
        return Stream.concat(Stream.of(Markdown.escape(name)), cells).collect(joining(" | ", "| ", " |"));
    }

    /** The table for a terminal. Columns that do not fit into the width continue in a further block. */
    public List<String> lines(int width) {
        List<String> lines = new ArrayList<>();
        if (!title.isEmpty()) {
            lines.addAll(WordWrap.lines(SafeText.visible(title) + ":", "", width));
        }
        int from = 0;
        while (from < columns.size()) {
            int to = from + 1;
            while (to < columns.size()
                    && block(from, to + 1).stream().allMatch(line -> DisplayWidth.width(line) <= width)) {
                to++;
            }
            lines.addAll(block(from, to));
            from = to;
        }
        return lines;
    }

    /** Each row has two lines in a terminal. The second has the intervals. */
    private record TextLine(Row row, boolean isSecond) {
        String name() {
            return isSecond ? "" : printable(row.heading());
        }

        String text(int column, int valueWidth) {
            Entry entry = row.entries().get(column);
            String gap = " ".repeat(valueWidth - entry.value().length() + 2);
            return isSecond ? entry.interval() : (entry.value() + gap + entry.comparison()).strip();
        }
    }

    private List<String> block(int from, int to) {
        List<Column<TextLine>> shown = new ArrayList<>(List.of(TextTable.text("", TextLine::name)));
        IntStream.range(from, to).mapToObj(this::textColumn).forEach(shown::add);
        List<TextLine> lines = rows.stream()
                .flatMap(row -> Stream.of(new TextLine(row, false), new TextLine(row, true)))
                .toList();
        return new TextTable<>(shown)
                .lines(lines).stream().filter(line -> !line.isBlank()).toList();
    }

    private Column<TextLine> textColumn(int column) {
        int valueWidth = rows.stream()
                .mapToInt(row -> row.entries().get(column).value().length())
                .max()
                .orElse(0);
        return TextTable.text(printable(columns.get(column)), line -> line.text(column, valueWidth));
    }

    private static String printable(Heading heading) {
        return DisplayWidth.clipped(SafeText.visible(heading.name()), MAX_NAME_WIDTH);
    }
}
