package dev.glomers.bench.support.store;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.ControlCharacters;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * Writes {@code jepsen.log} like Jepsen, but with times since the nodes were started, and the {@link LogTimes} beside
 * it. Thread-safe.
 */
public final class TestLog implements Closeable, Flushable {
    /** Jepsen and the bench log this at the time 0 of the history. */
    public static final String ORIGIN = "Relative time begins now";

    private final BufferedWriter out;
    private final LongSupplier nanos;
    private final LogTimes times;
    private long entries;

    public TestLog(Path file, LongSupplier nanos) throws IOException {
        this.out = StoreFile.create(file);
        this.nanos = nanos;
        this.times = new LogTimes(file.resolveSibling(LogTimes.FILE));
    }

    public void info(String thread, String line) {
        write("INFO", thread, line);
    }

    public void warn(String thread, String line) {
        write("WARN", thread, line);
    }

    /** Notes that a node has just added this number of lines to its own log. */
    public synchronized void nodeWrote(String node, long lines) {
        try {
            times.add(new LogTimes.Burst(nanos.getAsLong() / 1_000, entries, lines, node));
        } catch (IOException e) {
            throw new UncheckedIOException("can't write to " + LogTimes.FILE + ": " + e.getMessage(), e);
        }
    }

    private synchronized void write(String level, String thread, String line) {
        try {
            long micros = nanos.getAsLong() / 1_000;
            entries++;
            // Most lines of a test go through here, so this makes no text of its own for each.
            out.append("T+").append(Long.toString(micros / 1_000_000)).append('.');
            out.append(Long.toString(1_000_000 + micros % 1_000_000), 1, 7)
                    .append('\t')
                    .append(level);
            out.append("\t[")
                    .append(thread)
                    .append("] ")
                    .append(ControlCharacters.escaped(line))
                    .append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException("can't write to jepsen.log: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        out.flush();
        times.flush();
    }

    @Override
    public synchronized void close() throws IOException {
        try (times) {
            out.close();
        }
    }
}
