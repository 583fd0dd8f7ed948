package dev.glomers.runner.cli.summary;

import dev.glomers.bench.support.WordWrap;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.support.DisplayWidth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table in the terminal. Columns that do not fit continue in a further table below. */
record TableText(Terminal terminal, AnswerTable table) {
    private static final int GAP = 2;
    private static final List<Integer> BAR_WIDTHS = List.of(12, 6, 3);

    private static final int MIN_HEADING_COLUMNS = 18;

    /** Lines of the same width, which stand beside others and end on the same line. */
    private record Block(List<String> lines) {
        static Block of(List<String> texts, boolean isFigure) {
            int width = texts.stream().mapToInt(DisplayWidth::width).max().orElse(0);
            return new Block(texts.stream()
                    .map(text -> {
                        String blanks = " ".repeat(width - DisplayWidth.width(text));
                        return " ".repeat(width == 0 ? 0 : GAP) + (isFigure ? blanks + text : text + blanks);
                    })
                    .toList());
        }

        int width() {
            return DisplayWidth.width(lines.get(0));
        }

        Block beside(Block right) {
            int height = Math.max(lines.size(), right.lines.size());
            return new Block(IntStream.range(0, height)
                    .mapToObj(line -> fromEnd(height - line) + right.fromEnd(height - line))
                    .toList());
        }

        private String fromEnd(int count) {
            return count > lines.size() ? " ".repeat(width()) : lines.get(lines.size() - count);
        }

        Block below(String heading, int minWidth) {
            Stream<String> top = WordWrap.lines(heading, "", Math.max(minWidth, width())).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty());
            return of(
                    Stream.concat(top, lines.stream().map(line -> line.substring(GAP)))
                            .toList(),
                    false);
        }
    }

    void print() {
        parts().forEach(part -> part.lines().forEach(line -> terminal.println(line.stripTrailing())));
        if (!table.note().isEmpty()) {
            terminal.text(table.note(), Style.FAINT);
        }
    }

    boolean fitsAcross() {
        return parts(0).size() == 1;
    }

    /** The first metric gets the longest bars that do not break the table into more parts. */
    private List<Block> parts() {
        List<Block> plain = parts(0);
        return BAR_WIDTHS.stream()
                .map(this::parts)
                .filter(parts -> parts.size() == plain.size())
                .findFirst()
                .orElse(plain);
    }

    private List<Block> parts(int barWidth) {
        Block names = labels();
        int room = terminal.columns() - names.width();
        int count = table.subheadings().size();
        List<Block> metrics = new ArrayList<>();
        for (int heading = 0; heading < table.headings().size(); heading++) {
            List<Block> columns = new ArrayList<>();
            for (int below = 0; below < count; below++) {
                columns.add(column(heading * count + below, heading == 0 ? barWidth : 0)
                        .below(table.subheadings().get(below), MIN_HEADING_COLUMNS));
            }
            for (Block part : filled(columns, room)) {
                metrics.add(part.below(
                        table.headings().get(heading),
                        table.headings().size() == 1 ? room - GAP : MIN_HEADING_COLUMNS));
            }
        }
        return filled(metrics, room).stream().map(names::beside).toList();
    }

    private Block labels() {
        return Block.of(
                table.rows().stream()
                        .map(row -> DisplayWidth.clipped(Terminal.printable(row.text()), terminal.columns() / 2))
                        .toList(),
                false);
    }

    private Block column(int index, int barWidth) {
        List<AnswerTable.Entry> entries =
                table.rows().stream().map(row -> row.entries().get(index)).toList();
        boolean hasFigures =
                table.rows().stream().flatMap(row -> row.entries().stream()).anyMatch(it -> !Double.isNaN(it.mean()));
        Block values = Block.of(entries.stream().map(AnswerTable.Entry::text).toList(), hasFigures);
        double largest = table.largest();
        Block bars = Block.of(
                entries.stream()
                        .map(entry -> entry.mean() > 0 ? bar(barWidth * (entry.mean() / largest)) : "")
                        .toList(),
                false);
        return values.beside(
                        Block.of(entries.stream().map(AnswerTable.Entry::remark).toList(), true))
                .beside(bars);
    }

    private static String bar(double columns) {
        int eighths = (int) Math.ceil(8 * columns);
        return "█".repeat(eighths / 8) + (eighths % 8 == 0 ? "" : "▏▎▍▌▋▊▉".charAt(eighths % 8 - 1));
    }

    /** Puts as many blocks beside each other as there is room for. */
    private static List<Block> filled(List<Block> blocks, int room) {
        Deque<Block> parts = new ArrayDeque<>();
        for (Block block : blocks) {
            boolean fits = !parts.isEmpty() && parts.getLast().width() + block.width() <= room;
            parts.add(fits ? parts.removeLast().beside(block) : block);
        }
        return List.copyOf(parts);
    }
}
