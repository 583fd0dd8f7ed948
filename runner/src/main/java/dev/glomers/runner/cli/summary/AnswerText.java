package dev.glomers.runner.cli.summary;

import dev.glomers.bench.support.WordWrap;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.report.answer.CaseAnswer;
import dev.glomers.runner.support.DisplayWidth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An answer with its first metrics and rows. Columns that do not fit continue in a further table below. */
record AnswerText(Terminal terminal, Answer answer, AnswerTable table, int metricCount, List<AnswerTable.Row> rows) {
    private static final int GAP = 2;
    private static final int MIN_ROWS = 6;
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

    AnswerText(Terminal terminal, Answer answer, AnswerTable table) {
        this(terminal, answer, table, table.headings().size(), table.rows());
    }

    /** Leaves out conditions and the last metrics to get close to so many lines. */
    static AnswerText fitted(Terminal terminal, Answer answer, int room) {
        AnswerText whole = new AnswerText(terminal, answer, answer.table(room)).narrowed();
        int excess = whole.lines().size() - room;
        int fewer = Math.max(1, whole.rows.size() - excess);
        return excess <= 0 ? whole : new AnswerText(terminal, answer, answer.table(fewer)).narrowed();
    }

    private AnswerText narrowed() {
        boolean dropsLast = answer instanceof CaseAnswer ofCase
                && metricCount > 1
                && parts(false).size() > 1
                && !missesLimit(ofCase.metrics().get(metricCount - 1));
        return dropsLast ? new AnswerText(terminal, answer, table, metricCount - 1, rows).narrowed() : this;
    }

    private boolean missesLimit(Metric metric) {
        return answer.cells().stream()
                .flatMap(cell -> cell.expectations().stream())
                .anyMatch(limit -> !limit.met() && limit.metric().equals(metric.label()));
    }

    /** Leaves out rows if it must, passing ones first. The sentences still cover them. */
    List<String> lines(int room) {
        List<String> lines = lines();
        for (int kept = Math.min(room, rows.size() - 2); lines.size() > room && kept >= MIN_ROWS; kept--) {
            lines = new AnswerText(terminal, answer, table, metricCount, mostUrgent(kept)).lines();
        }
        return lines;
    }

    /** Only the first row of a block names its conditions, so the first row that remains takes them over. */
    private List<AnswerTable.Row> mostUrgent(int count) {
        List<Integer> indexes = SummaryTable.mostUrgent(rows, count, AnswerText::urgency);
        List<AnswerTable.Row> kept = new ArrayList<>();
        String block = "";
        for (int index = 0; index < rows.size(); index++) {
            AnswerTable.Row row = rows.get(index);
            block = row.block().isEmpty() ? block : row.block();
            if (indexes.contains(index)) {
                kept.add(new AnswerTable.Row(block, row.name(), row.mark(), row.entries()));
                block = "";
            }
        }
        return kept;
    }

    private static Style urgency(AnswerTable.Row row) {
        boolean hasFailed = Stream.concat(
                        Stream.of(row.mark()), row.entries().stream().map(AnswerTable.Entry::mark))
                .anyMatch(mark -> !mark.isAsExpected() && !mark.isAbsent());
        return hasFailed ? Style.BAD : Style.GOOD;
    }

    List<String> lines() {
        return terminal.linesOf(screen -> {
            String title = Stream.of(answer.name(), table.title())
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.joining(", "));
            List<Block> withRatios = parts(true);
            List<Block> parts = withRatios.size() <= 1 ? withRatios : parts(false);
            int dropped = table.headings().size() - metricCount;
            String note = table.note()
                    + (parts.equals(withRatios) ? "" : " Only the report has room for ratios.")
                    + (dropped == 0 ? "" : " The report has " + Plural.of(dropped, "more metric") + ".");
            String caption = ((title.isEmpty() ? "" : title + ": ") + note).strip();
            if (!caption.isEmpty()) {
                screen.text(caption, Style.FAINT);
            }
            parts.forEach(part -> part.lines().forEach(line -> screen.println(line.stripTrailing())));
            SummaryTable.printMore(screen, table.rows().size() - rows.size(), " rows");
            answer.sentences().forEach(screen::text);
        });
    }

    private List<Block> parts(boolean hasRatios) {
        Block names = labels(AnswerTable.Row::block).beside(labels(AnswerTable.Row::text));
        int room = terminal.columns() - names.width();
        int count = table.subheadings().size();
        List<Block> metrics = new ArrayList<>();
        for (int heading = 0; heading < metricCount; heading++) {
            List<Block> columns = new ArrayList<>();
            for (int below = 0; below < count; below++) {
                columns.add(column(heading * count + below, hasRatios)
                        .below(table.subheadings().get(below)));
            }
            for (Block part : filled(columns, room)) {
                metrics.add(part.below(table.headings().get(heading)));
            }
        }
        return filled(metrics, room).stream().map(names::beside).toList();
    }

    private Block labels(Function<AnswerTable.Row, String> label) {
        return Block.of(
                rows.stream()
                        .map(row ->
                                DisplayWidth.clipped(Terminal.printable(label.apply(row)), terminal.columns() * 3 / 8))
                        .toList(),
                false);
    }

    private Block column(int index, boolean hasRatios) {
        List<AnswerTable.Entry> entries =
                rows.stream().map(row -> row.entries().get(index)).toList();
        Block values = Block.of(entries.stream().map(AnswerTable.Entry::text).toList(), true);
        return hasRatios
                ? values.beside(
                        Block.of(entries.stream().map(AnswerTable.Entry::ratio).toList(), true))
                : values;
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
