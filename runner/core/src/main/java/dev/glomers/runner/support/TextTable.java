package dev.glomers.runner.support;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Aligns text in columns. */
public record TextTable<T>(List<Column<T>> columns) {
    private static final String GAP = "  ";

    @SafeVarargs
    @SuppressWarnings("varargs")
    public TextTable(Column<T>... columns) {
        this(List.of(columns));
    }

    /** A column with a text for each row. Numbers are aligned to the right. */
    public record Column<T>(String title, boolean isFigure, Function<T, String> text) {}

    public static <T> Column<T> text(String title, Function<T, String> text) {
        return new Column<>(title, false, text);
    }

    public static <T> Column<T> figure(String title, Function<T, String> text) {
        return new Column<>(title, true, text);
    }

    /** The titles and the rows, padded with blanks. The caller may change them. */
    public List<List<String>> padded(List<T> rows) {
        List<List<String>> lines = new ArrayList<>();
        for (int line = 0; line <= rows.size(); line++) {
            lines.add(new ArrayList<>());
        }
        for (Column<T> column : columns) {
            List<String> texts = new ArrayList<>(List.of(column.title()));
            rows.forEach(row -> texts.add(column.text().apply(row)));
            int width = texts.stream().mapToInt(DisplayWidth::width).max().orElse(0);
            for (int line = 0; line < texts.size(); line++) {
                String text = texts.get(line);
                String spaces = " ".repeat(width - DisplayWidth.width(text));
                lines.get(line).add(column.isFigure() ? spaces + text : text + spaces);
            }
        }
        return lines;
    }

    public List<String> lines(List<T> rows) {
        return padded(rows).stream().map(TextTable::line).toList();
    }

    public static String line(List<String> row) {
        return (GAP + String.join(GAP, row)).stripTrailing();
    }
}
