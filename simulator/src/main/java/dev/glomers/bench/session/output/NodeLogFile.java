package dev.glomers.bench.session.output;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.store.TestLog;
import dev.glomers.checkers.text.Warning;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** {@code node-logs/<id>.log}: what a node writes to stderr, up to a size. Thread-safe. */
final class NodeLogFile {
    /** The limit prevents a node from filling the disk. Maelstrom has no such limit. */
    private static final long MAX_BYTES = 64L << 20;

    private final String id;
    private final OutputStream file;
    private final boolean isMirrored;
    private final TestLog log;
    private final Consumer<Warning> onFull;
    private long bytes;
    private boolean closed;

    /** @param onFull is called once if the node writes more than the limit */
    NodeLogFile(String id, Path path, TestPlan plan, TestLog log, Consumer<Warning> onFull) throws IOException {
        this.isMirrored = plan.settings().logging().stderr();
        this.log = log;
        this.onFull = onFull;
        this.id = id;
        this.file = new BufferedOutputStream(Files.newOutputStream(path), 1 << 16);
    }

    synchronized void line(String line) {
        if (closed || bytes > MAX_BYTES) {
            // The pipe of a killed process can still contain lines.
            return;
        }
        byte[] text = line.getBytes(StandardCharsets.UTF_8);
        bytes += text.length + 1;
        if (bytes > MAX_BYTES) {
            String end = "more than " + (MAX_BYTES >> 20) + " MiB were written to stderr, and the rest is not kept";
            Warning warning = new Warning(Warning.Kind.ENVIRONMENT, id, "Node " + id + " filled its log: " + end);
            onFull.accept(warning);
            write(("The log ends here: " + end).getBytes(StandardCharsets.UTF_8));
            return;
        }
        write(text);
        if (isMirrored) {
            log.info(id + " stderr", line);
        }
    }

    private void write(byte[] text) {
        try {
            file.write(text);
            file.write('\n');
            long lines = 1;
            for (byte each : text) {
                lines += each == '\n' ? 1 : 0;
            }
            log.nodeWrote(id, lines);
        } catch (IOException e) {
            throw new UncheckedIOException("can't write to the log of " + id + ": " + e.getMessage(), e);
        }
    }

    synchronized void flush() throws IOException {
        if (!closed) {
            file.flush();
        }
    }

    synchronized void close() throws IOException {
        closed = true;
        file.close();
    }
}
