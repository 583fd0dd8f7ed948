package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.support.DisplayWidth;
import dev.glomers.runner.support.TextTable;
import dev.glomers.runner.support.TextTable.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A table that fits into the terminal, without empty columns. The spare ones, least important first, go if there is no
 * space.
 */
public record SummaryTable<T>(List<Column<T>> columns, List<String> spare) {
    public static final String NOTHING = "·";
    public static final int MAX_ROWS = 60;
    private static final int SHORTEST_NAME = 20;

    /** @param style the style of a row's first cell, which also says how urgent the row is */
    public void print(Terminal terminal, List<T> rows, int maxRows, Function<T, Terminal.Style> style) {
        int width = terminal.columns();
        List<T> shown = mostUrgent(rows, maxRows, style).stream().map(rows::get).toList();
        List<Column<T>> kept = new ArrayList<>(columns);
        kept.removeIf(column -> rows.stream().map(column.text()).allMatch(NOTHING::equals));
        for (String title : spare) {
            if (width(kept, shown) > width) {
                kept.removeIf(column -> column.title().equals(title));
            }
        }
        clipNames(kept, shown, width);
        while (kept.size() > 1 && width(kept, shown) > width) {
            kept.remove(kept.size() - 1);
        }
        List<List<String>> lines = new TextTable<>(kept).padded(shown);
        terminal.println(terminal.styled(TextTable.line(lines.get(0)), Terminal.Style.FAINT));
        for (int i = 0; i < shown.size(); i++) {
            List<String> row = lines.get(i + 1);
            row.set(0, terminal.styled(row.get(0), style.apply(shown.get(i))));
            terminal.println(TextTable.line(row));
        }
        printMore(terminal, rows.size() - shown.size(), "");
    }

    /** The ascending indexes of the rows to keep. Passing rows are left out first, and failing rows last. */
    static <T> List<Integer> mostUrgent(List<T> rows, int maxRows, Function<T, Terminal.Style> style) {
        List<Terminal.Style> styles = rows.stream().map(style).toList();
        return IntStream.range(0, rows.size())
                .boxed()
                .sorted(Comparator.comparingInt(index -> switch (styles.get(index)) {
                    case BAD -> 0;
                    case DOUBTFUL -> 1;
                    default -> 2;
                }))
                .limit(maxRows)
                .sorted()
                .toList();
    }

    /** {@code ... and 3 more, in the report} */
    public static void printMore(Terminal terminal, int hidden, String what) {
        if (hidden > 0) {
            terminal.println("  ... and " + hidden + " more" + what + ", in the report");
        }
    }

    private static <T> void clipNames(List<Column<T>> columns, List<T> rows, int width) {
        Column<T> widest = Collections.max(columns, Comparator.comparingInt(column -> width(List.of(column), rows)));
        int longest = rows.stream()
                .map(widest.text())
                .mapToInt(DisplayWidth::width)
                .max()
                .orElse(0);
        int excess = width(columns, rows) - width;
        if (excess > 0) {
            int room = Math.max(SHORTEST_NAME, longest - excess);
            columns.set(
                    columns.indexOf(widest),
                    text(
                            widest.title(),
                            row -> DisplayWidth.clipped(widest.text().apply(row), room)));
        }
    }

    private static <T> int width(List<Column<T>> columns, List<T> rows) {
        return new TextTable<>(columns)
                .lines(rows).stream().mapToInt(DisplayWidth::width).max().orElse(0);
    }
}
