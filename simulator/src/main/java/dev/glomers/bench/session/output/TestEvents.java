package dev.glomers.bench.session.output;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Overflow;
import dev.glomers.bench.picture.OverflowFile;
import dev.glomers.bench.session.recording.LogLines;
import dev.glomers.bench.sim.Packet;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The messages and log lines of a test, for its pictures. The first ones are in memory, and the others in a file. */
final class TestEvents implements AutoCloseable {
    private final LongSupplier nowNanos;
    private final Optional<OverflowFile> file;
    private final MessageJournal journal;
    private final LogLines lines;
    private long startNanos;

    /** @param file empty if no diagram will be drawn */
    TestEvents(LongSupplier nowNanos, Optional<OverflowFile> file) {
        this.nowNanos = nowNanos;
        this.file = file;
        this.journal = new MessageJournal(nowNanos);
        this.lines = new LogLines(nowNanos, file);
    }

    /** Starts recording, and the test's time. */
    void begin() {
        startNanos = nowNanos.getAsLong();
        journal.begin();
        lines.begin();
    }

    void sent(Packet packet) {
        if (journal.isFull() && file.isPresent()) {
            file.get().sent(packet, nowNanos.getAsLong() - startNanos);
        }
        journal.sent(packet);
    }

    void received(Packet packet) {
        if (journal.isFull() && file.isPresent()) {
            file.get().received(packet, nowNanos.getAsLong() - startNanos);
        }
        journal.received(packet);
    }

    MessageJournal journal() {
        return journal;
    }

    LogLines lines() {
        return lines;
    }

    Overflow overflow() {
        return file.isPresent() ? file.get() : Overflow.NONE;
    }

    @Override
    public void close() {
        file.ifPresent(OverflowFile::close);
    }
}
