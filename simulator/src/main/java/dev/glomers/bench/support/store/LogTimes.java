package dev.glomers.bench.support.store;

import dev.glomers.checkers.history.StoreFile;
import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code log-times.txt}, which says when the nodes wrote the lines of their logs. The logs themselves stay as
 * the nodes wrote them. A test whose nodes write nothing has no such file. Not thread-safe.
 */
public final class LogTimes implements Closeable, Flushable {
    public static final String FILE = "log-times.txt";

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (.+)");

    private final Path file;
    private @Nullable Writer out;
    private @Nullable Burst pending;

    /**
     * The next lines of one node's log, which it wrote at one moment.
     *
     * @param micros the time on the clock of jepsen.log
     * @param entriesBefore how many entries jepsen.log had by then. This orders events that have the same time. Our
     *     patch to Maelstrom always writes 0
     */
    public record Burst(long micros, long entriesBefore, long lines, String node) {
        /** Reads a line of the file. Empty if the line is damaged. */
        public static Optional<Burst> parse(String line) {
            Matcher fields = LINE.matcher(line);
            return fields.matches()
                    ? Optional.of(new Burst(
                            Long.parseLong(fields.group(1)),
                            Long.parseLong(fields.group(2)),
                            Long.parseLong(fields.group(3)),
                            fields.group(4)))
                    : Optional.empty();
        }

        private boolean isContinuedBy(Burst next) {
            return micros == next.micros && entriesBefore == next.entriesBefore && node.equals(next.node);
        }
    }

    LogTimes(Path file) {
        this.file = file;
    }

    void add(Burst next) throws IOException {
        if (pending != null && pending.isContinuedBy(next)) {
            pending = new Burst(next.micros, next.entriesBefore, pending.lines + next.lines, next.node);
        } else {
            writePending();
            pending = next;
        }
    }

    private void writePending() throws IOException {
        if (pending == null) {
            return;
        }
        if (out == null) {
            out = StoreFile.create(file);
        }
        out.write(pending.micros + " " + pending.entriesBefore + " " + pending.lines + " " + pending.node + "\n");
        pending = null;
    }

    @Override
    public void flush() throws IOException {
        writePending();
        if (out != null) {
            out.flush();
        }
    }

    @Override
    public void close() throws IOException {
        writePending();
        if (out != null) {
            out.close();
        }
    }
}
