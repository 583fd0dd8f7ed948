package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.support.DisplayWidth;
import dev.glomers.runner.support.TextTable;
import dev.glomers.runner.support.TextTable.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A table that fits into the terminal, without empty columns. The spare ones, least important first, go if there is no
 * space.
 */
public record SummaryTable<T>(List<Column<T>> columns, List<String> spare) {
    public static final String NOTHING = "·";
    private static final int MAX_ROWS = 60;
    private static final int SHORTEST_NAME = 20;

    /** Columns that identify the rows: a column for each parameter that varies, or the ids if the rows have names. */
    static <T> List<Column<T>> names(
            String title,
            List<T> rows,
            Function<T, String> name,
            Function<T, String> id,
            Function<T, SortedMap<String, String>> parameters) {
        if (rows.size() <= 1 || rows.stream().anyMatch(row -> !name.apply(row).isEmpty())) {
            return List.of(text(title, id));
        }
        Set<String> names = new TreeSet<>();
        rows.forEach(row -> names.addAll(parameters.apply(row).keySet()));
        return names.stream()
                .map(each -> TextTable.<T>text(
                        Terminal.printable(each),
                        row -> Terminal.printable(parameters.apply(row).getOrDefault(each, NOTHING))))
                .filter(column -> rows.stream().map(column.text()).distinct().count() > 1)
                .toList();
    }

    /** @param style the style of a row's first cell */
    public void print(Terminal terminal, List<T> rows, Function<T, Optional<Terminal.Style>> style) {
        int width = terminal.width().orElse(Integer.MAX_VALUE);
        List<T> shown = rows.subList(0, Math.min(rows.size(), MAX_ROWS));
        List<Column<T>> kept = new ArrayList<>(columns);
        kept.removeIf(column -> rows.stream().map(column.text()).allMatch(NOTHING::equals));
        List<List<String>> lines = padded(kept, shown, width);
        for (String title : spare) {
            if (width(lines) > width) {
                kept.removeIf(column -> column.title().equals(title));
                lines = padded(kept, shown, width);
            }
        }
        terminal.println(terminal.styled(TextTable.line(lines.get(0)), Terminal.Style.FAINT));
        for (int i = 0; i < shown.size(); i++) {
            List<String> row = lines.get(i + 1);
            style.apply(shown.get(i)).ifPresent(first -> row.set(0, terminal.styled(row.get(0), first)));
            terminal.println(TextTable.line(row));
        }
        printMore(terminal, rows.size() - shown.size(), "");
    }

    /** {@code ... and 3 more, in the report} */
    public static void printMore(Terminal terminal, int hidden, String what) {
        if (hidden > 0) {
            terminal.println("  ... and " + hidden + " more" + what + ", in the report");
        }
    }

    private static <T> List<List<String>> padded(List<Column<T>> columns, List<T> rows, int width) {
        List<List<String>> lines = new TextTable<>(columns).padded(rows);
        int excess = width(lines) - width;
        int node = columns.stream().map(Column::title).toList().indexOf("node");
        if (excess <= 0 || node < 0) {
            return lines;
        }
        int room = Math.max(SHORTEST_NAME, DisplayWidth.width(lines.get(0).get(node)) - excess);
        List<Column<T>> clipped = new ArrayList<>(columns);
        Function<T, String> name = columns.get(node).text();
        clipped.set(node, text("node", row -> DisplayWidth.clipped(name.apply(row), room)));
        return new TextTable<>(clipped).padded(rows);
    }

    private static int width(List<List<String>> lines) {
        return lines.stream()
                .map(TextTable::line)
                .mapToInt(DisplayWidth::width)
                .max()
                .orElse(0);
    }
}
