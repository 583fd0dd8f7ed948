package dev.glomers.runner.cli.single;

import dev.glomers.bench.jepsen.TimelineEntry;
import dev.glomers.bench.jepsen.TimelineText;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import java.util.List;

/** Prints the entries of a timeline. */
final class TimelineScreen {
    private static final int BUFFERED_CHARACTERS = 1 << 14;

    private final Terminal terminal;
    private final TimelineText text;
    private final StringBuilder buffer = new StringBuilder();
    private long entries;

    /** Nobody reads the output any more, as after {@code | head}. */
    static final class ClosedOutput extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    TimelineScreen(Terminal terminal, List<String> nodes) {
        this.terminal = terminal;
        this.text = new TimelineText(nodes);
    }

    /** @throws ClosedOutput if the reader has gone */
    void print(TimelineEntry entry) {
        entries++;
        text.lines(entry).forEach(line -> buffer.append(styled(entry, line)).append('\n'));
        if (buffer.length() >= BUFFERED_CHARACTERS) {
            flush();
        }
    }

    private String styled(TimelineEntry entry, String line) {
        return switch (entry.kind()) {
            case LOG -> line;
            case OP -> terminal.styled(line, Style.BOLD);
            case FAULT -> terminal.styled(line, Style.DOUBTFUL);
            case MESSAGE, TEST -> terminal.styled(line, Style.FAINT);
        };
    }

    /** @throws ClosedOutput if the reader has gone */
    void flush() {
        terminal.out().append(buffer);
        buffer.setLength(0);
        if (terminal.out().checkError()) {
            throw new ClosedOutput();
        }
    }

    boolean isEmpty() {
        return entries == 0;
    }
}
