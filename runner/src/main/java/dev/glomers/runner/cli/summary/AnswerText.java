package dev.glomers.runner.cli.summary;

import dev.glomers.bench.support.WordWrap;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.support.DisplayWidth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An answer with some or all of its rows. Columns that do not fit continue in a further table below. */
record AnswerText(
        Terminal terminal, String title, AnswerTable table, List<String> sentences, List<AnswerTable.Row> rows) {
    private static final int GAP = 2;
    private static final List<Integer> BAR_WIDTHS = List.of(12, 6, 3);

    private static final int MIN_HEADING_COLUMNS = 15;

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

        Block below(String heading) {
            Stream<String> top = WordWrap.lines(heading, "", Math.max(MIN_HEADING_COLUMNS, width())).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty());
            return of(
                    Stream.concat(top, lines.stream().map(line -> line.substring(GAP)))
                            .toList(),
                    false);
        }
    }

    /** Leaves out rows beyond the maximum, passing ones first, and says so. The sentences still cover them. */
    static AnswerText of(Terminal terminal, Answer answer, int maxRows) {
        AnswerTable table = answer.table();
        List<AnswerTable.Row> rows = SummaryTable.mostUrgent(table.rows(), maxRows, AnswerText::urgency).stream()
                .map(table.rows()::get)
                .toList();
        return new AnswerText(terminal, answer.name(), table, answer.sentences(), rows);
    }

    private static Style urgency(AnswerTable.Row row) {
        boolean hasFailed = Stream.concat(
                        Stream.of(row.mark()), row.entries().stream().map(AnswerTable.Entry::mark))
                .anyMatch(mark -> !mark.isAsExpected() && !mark.isAbsent());
        return hasFailed ? Style.BAD : Style.GOOD;
    }

    List<String> lines() {
        return terminal.linesOf(screen -> {
            String caption = ((title.isEmpty() ? "" : title + ": ") + table.note()).strip();
            if (!caption.isEmpty()) {
                screen.text(caption, Style.FAINT);
            }
            parts().forEach(part -> part.lines().forEach(line -> screen.println(line.stripTrailing())));
            SummaryTable.printMore(screen, table.rows().size() - rows.size(), " rows");
            sentences.forEach(screen::text);
        });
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
                        .below(table.subheadings().get(below)));
            }
            for (Block part : filled(columns, room)) {
                metrics.add(part.below(table.headings().get(heading)));
            }
        }
        return filled(metrics, room).stream().map(names::beside).toList();
    }

    private Block labels() {
        return Block.of(
                rows.stream()
                        .map(row -> DisplayWidth.clipped(Terminal.printable(row.text()), terminal.columns() / 2))
                        .toList(),
                false);
    }

    private Block column(int index, int barWidth) {
        List<AnswerTable.Entry> entries =
                rows.stream().map(row -> row.entries().get(index)).toList();
        Block values = Block.of(entries.stream().map(AnswerTable.Entry::text).toList(), true);
        double largest = rows.stream()
                .flatMap(row -> row.entries().stream().limit(table.subheadings().size()))
                .mapToDouble(AnswerTable.Entry::mean)
                .max()
                .orElse(0);
        Block bars = Block.of(
                entries.stream()
                        .map(entry -> entry.mean() > 0 ? bar(barWidth * entry.mean() / largest) : "")
                        .toList(),
                false);
        return values.beside(
                        Block.of(entries.stream().map(AnswerTable.Entry::ratio).toList(), true))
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
